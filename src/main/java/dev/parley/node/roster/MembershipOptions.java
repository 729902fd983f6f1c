package dev.parley.node.roster;

import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Access;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/// What the operator says about a node's place in a network.
///
/// @param access who may use the node; null to let the node decide
/// @param join the link by which the node joins a private network
/// @param url where people reach the node; null for the address of its listener
/// @param nodeName the node's name in the list of nodes; may be empty
/// @param networkName the name of the network, if this node founds one
/// @param firstGroup the title of the group for everyone that it then creates; empty for none
public record MembershipOptions(
    @Nullable Access access,
    @Nullable JoinLink join,
    @Nullable URI url,
    String nodeName,
    String networkName,
    String firstGroup) {

  public static final MembershipOptions DEFAULT =
      new MembershipOptions(null, null, null, "", "Parley", "General");

  public MembershipOptions withAccess(Access access) {
    return new MembershipOptions(access, join, url, nodeName, networkName, firstGroup);
  }

  public MembershipOptions withJoin(JoinLink join) {
    return new MembershipOptions(access, join, url, nodeName, networkName, firstGroup);
  }

  public MembershipOptions withUrl(URI url) {
    return new MembershipOptions(access, join, url, nodeName, networkName, firstGroup);
  }
}
