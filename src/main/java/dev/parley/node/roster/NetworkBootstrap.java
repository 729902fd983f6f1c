package dev.parley.node.roster;

import dev.parley.client.groups.Change;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.ListedGroupOps;
import dev.parley.crypto.SigningKey;
import dev.parley.node.roster.NetworkFile.Stage;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Signs the first ops of a network: its roster with this node and its settings, and a group for
/// everyone.
public final class NetworkBootstrap {

  /// A fixed nonce. Each key creates only one chat with it, so the chat id is still unique.
  private static final Bytes NONCE = Bytes.of(new byte[Limits.NONCE_BYTES]);

  private NetworkBootstrap() {}

  /// The id of the network that this key has founded.
  public static Hash networkOf(Address root) {
    return Ids.groupChat(root, ChatKind.NETWORK, NONCE);
  }

  /// The file of a new network. Its ops are timestamped already, so each start can store the same
  /// ones again: after a crash, and after the database was lost.
  ///
  /// @param key the node's signing key
  static NetworkFile of(
      SigningKey root, SigningKey key, NodeId node, MembershipOptions options, long nowMs) {
    RequestSigner author = new RequestSigner(root, SigningString.PLAIN, node);
    MemberOp create =
        author.record(
            nowMs,
            signed -> MemberOp.create(ChatKind.NETWORK, NONCE, options.networkName(), signed));
    MemberOp add = after(create, author, Change.add(key.address(), Role.NODE));
    // The protocol's default is a year, but nothing should expire unless an admin has chosen that.
    Terms settings = Terms.NONE.with(Term.MESSAGE_DAYS, 0).with(Term.FILE_DAYS, 0);
    List<MemberOp> group = List.of();
    if (!options.firstGroup().isEmpty()) {
      ListedGroupOps.Draft draft =
          new ListedGroupOps.Draft(
              ChatKind.GROUP, NONCE, options.firstGroup(), Terms.NONE.with(Term.HISTORY, 1));
      group = new ListedGroupOps(node).create(key, draft, null, nowMs);
      settings = settings.with(Term.EVERYONE, group.getFirst().chat());
    }
    List<MemberOp> ops =
        new ArrayList<>(List.of(create, add, after(add, author, Change.configure(settings))));
    ops.addAll(group);
    return new NetworkFile(
        new NodeMembership(Access.PRIVATE, create.chat(), List.of()),
        IntStream.range(0, ops.size()).mapToObj(i -> ops.get(i).withHlc(Hlc.of(nowMs, i))).toList(),
        null,
        Stage.AWAITING_ADMIN);
  }

  private static MemberOp after(MemberOp prev, RequestSigner root, Change change) {
    return root.record(
        prev.signed().originTs(),
        signed -> change.toOp(prev.chat(), ChatKind.NETWORK, List.of(prev.key()), signed));
  }
}
