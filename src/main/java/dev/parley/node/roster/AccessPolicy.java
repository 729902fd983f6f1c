package dev.parley.node.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.address.WebSocketAddress;
import dev.parley.node.CannotStartException;
import dev.parley.protocol.Access;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Derives a node's access mode from how its settings expose it to other machines.
///
/// @param reason a description of the first setting that makes it reachable
/// @param bootstrap a bootstrap address on another machine
public record AccessPolicy(@Nullable String reason, @Nullable Multiaddr bootstrap) {

  /// Decides a node's access mode.
  ///
  /// @param remembered the mode saved in its data directory
  Access decide(MembershipOptions options, Access remembered) {
    Access wanted = options.access();
    if (options.join() != null && wanted != null && wanted != Access.PRIVATE) {
      throw new CannotStartException(
          CannotStartException.Reason.ACCESS,
          String.format(
              Locale.ROOT,
              "a node that joins by a link is private, so it cannot be %s: leave out one of the two",
              wanted));
    }
    if (remembered == Access.PRIVATE || options.join() != null) {
      return Access.PRIVATE;
    }
    if (wanted == Access.OPEN || wanted == null && remembered == Access.OPEN) {
      return Access.OPEN;
    }
    if (bootstrap != null) {
      throw new CannotStartException(
          CannotStartException.Reason.ACCESS,
          String.format(
              Locale.ROOT,
              "the bootstrap address %s is on another machine. To join a private network, start with"
                  + " --join LINK instead; to join an open one, add --open",
              bootstrap.isWebSocket()
                  ? requireNonNull(WebSocketAddress.of(bootstrap)).url()
                  : bootstrap));
    }
    if (wanted == Access.LOCAL && reason != null) {
      throw new CannotStartException(
          CannotStartException.Reason.ACCESS,
          String.format(
              Locale.ROOT,
              "access is local, but %s. Set access to private or open (--private, --open)",
              reason));
    }
    return wanted == Access.PRIVATE || reason != null ? Access.PRIVATE : Access.LOCAL;
  }

  /// Throws if a process without the store must not serve a node with this access.
  void requireFit(MembershipOptions options, Access node) {
    String found = "the process with the role store runs a node that is " + node;
    if (node == Access.LOCAL && (reason != null || bootstrap != null)) {
      throw new CannotStartException(
          CannotStartException.Reason.ACCESS,
          String.format(
              Locale.ROOT,
              "%s, but %s. Start that process with --private or --open",
              found,
              reason != null ? reason : "this one dials " + bootstrap));
    }
    boolean wantsPrivate = options.access() == Access.PRIVATE || options.join() != null;
    if (wantsPrivate && node != Access.PRIVATE
        || options.access() == Access.LOCAL && node == Access.OPEN) {
      throw new CannotStartException(
          CannotStartException.Reason.ACCESS,
          found + ". It decides for the whole cluster: give --private or --join to that process");
    }
  }
}
