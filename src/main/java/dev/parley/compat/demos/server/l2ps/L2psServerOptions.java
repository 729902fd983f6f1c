package dev.parley.compat.demos.server.l2ps;

import dev.parley.compat.demos.server.SocketLimits;
import dev.parley.compat.demos.server.SocketOptions;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Options of the L2PS server. Start from [#DEFAULT].
///
/// @param sockets the listen address and the limits for clients
/// @param networks the networks that exist
/// @param newestWins whether a registration closes the other sockets of its address, as in the
///   reference; otherwise all of them get its messages
/// @param offlineLimit how many messages of one sender may be queued for offline recipients, 200
/// @param registrationsPerMinute how many registrations may come from one IP address in a minute,
///   30; 0 for any number
public record L2psServerOptions(
    SocketOptions sockets,
    List<Network> networks,
    boolean newestWins,
    int offlineLimit,
    int registrationsPerMinute) {

  private static final int MESSAGE_BYTES = 256 << 10;

  public static final L2psServerOptions DEFAULT =
      new L2psServerOptions(
          new SocketOptions(
              "127.0.0.1", 3006, false, SocketLimits.DEFAULT.withMessageBytes(MESSAGE_BYTES)),
          List.of(),
          false,
          200,
          30);

  /// A network whose members may write to each other.
  ///
  /// @param uid letters, digits, `_` and `-`
  /// @param members addresses in hex; an empty set allows everybody
  public record Network(String uid, Set<String> members) {

    private static final Pattern UID = Pattern.compile("[A-Za-z0-9_-]{1,128}");
    private static final int ADDRESS_DIGITS = 64;

    public Network {
      if (!UID.matcher(uid).matches()) {
        throw new IllegalArgumentException(
            "a network's name has letters, digits, _ and - only, at most 128: " + uid);
      }
      members = members.stream().map(Network::member).collect(Collectors.toUnmodifiableSet());
    }

    private static String member(String spelled) {
      String address = PeerKey.registrable(spelled);
      if (address == null || address.length() != ADDRESS_DIGITS) {
        throw new IllegalArgumentException(
            "a member is named by " + ADDRESS_DIGITS + " hex digits, not " + spelled);
      }
      return address;
    }

    boolean takes(String address) {
      return members.isEmpty() || members.contains(address);
    }
  }

  public L2psServerOptions {
    networks = List.copyOf(networks);
  }

  public L2psServerOptions withSockets(SocketOptions sockets) {
    return new L2psServerOptions(
        sockets, networks, newestWins, offlineLimit, registrationsPerMinute);
  }
}
