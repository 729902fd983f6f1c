package dev.parley.cli.direct;

import dev.parley.base.HostPort;
import dev.parley.cli.shell.Printable;
import dev.parley.compat.direct.DirectEvent;
import dev.parley.compat.direct.DirectEvent.Damaged;
import dev.parley.compat.direct.DirectEvent.Line;
import dev.parley.compat.direct.DirectEvent.Missing;
import dev.parley.compat.direct.DirectEvent.NotProven;
import dev.parley.compat.direct.DirectEvent.ParleyFound;
import dev.parley.compat.direct.DirectEvent.Proven;
import dev.parley.compat.direct.DirectSession;
import dev.parley.protocol.Address;
import io.netty.util.NetUtil;
import io.vertx.core.net.SocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Formats events of a direct session. The beginning of each line shows where it comes from, and a
/// peer can't fake it: `<` is the peer, `--` this program, `!!` a warning.
final class DirectFormat {

  private DirectFormat() {}

  static String of(DirectEvent event, DirectSession session) {
    return switch (event) {
      case Line(String text) -> "< " + Printable.of(text);
      case Damaged damaged ->
          "!! A message was dropped: " + damaged.what() + unreported(damaged.unreported());
      case Missing(long frames) ->
          "!! "
              + (frames == 1 ? "A message" : frames + " messages")
              + " of the other side never arrived: somebody may have removed them";
      case ParleyFound _ ->
          "-- The other side runs Parley too. Compare your safety codes (/verify says how):\n-- "
              + session.safetyCode();
      case Proven(var address) -> "-- The other side has proven that it is " + address;
      case NotProven(var address) ->
          "!! The other side claims to be " + address + " and could not prove it";
    };
  }

  static List<String> verification(DirectSession session, @Nullable Address proven) {
    return List.of(
        "Safety code: " + session.safetyCode(),
        "Ask the other side for theirs, where you recognize them: in a call, face to face.",
        "If all 40 digits match, nobody is intercepting. If not, disconnect. p2p-chat shows"
            + " no code.",
        proven == null
            ? "The other side has not proven an address."
            : "The other side has proven that it is " + proven);
  }

  /// HOST:PORT in the form that users type, such as `[::1]:5555`.
  static String address(SocketAddress address) {
    byte[] ip = NetUtil.createByteArrayFromIpAddressString(address.hostAddress());
    return HostPort.inUrl(NetUtil.bytesToIpAddress(ip)) + ":" + address.port();
  }

  private static String unreported(int count) {
    return count == 0 ? "" : ", and " + count + " more before it";
  }
}
