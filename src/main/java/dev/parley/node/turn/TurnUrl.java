package dev.parley.node.turn;

import io.netty.util.NetUtil;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A STUN or TURN URL (RFC 7064 and RFC 7065).
///
/// @param host a name or an IP address, without brackets
public record TurnUrl(String scheme, String host, int port, boolean isTcp) {

  private static final Pattern FORM =
      Pattern.compile(
          "(stun|turns?):(?:\\[([0-9a-fA-F:.]{2,45})]|([\\w.][\\w.-]{0,252}))(?::(\\d{1,5}))?"
              + "(?:\\?transport=(udp|tcp))?");
  private static final int PORT = 3478;
  private static final int TLS_PORT = 5349;

  /// Parses a URL; null if it is invalid. One invalid URL makes a browser reject all of them.
  public static @Nullable TurnUrl parse(String text) {
    Matcher url = FORM.matcher(text);
    if (!url.matches()) {
      return null;
    }
    String scheme = url.group(1);
    String transport = url.group(5);
    boolean isTls = scheme.equals("turns");
    int standardPort = isTls ? TLS_PORT : PORT;
    int port = url.group(4) == null ? standardPort : Integer.parseInt(url.group(4));
    if (port < 1 || port > 65_535 || (scheme.equals("stun") && transport != null)) {
      return null;
    }
    String host = url.group(2) == null ? url.group(3) : url.group(2);
    return new TurnUrl(scheme, host, port, transport == null ? isTls : transport.equals("tcp"));
  }

  public boolean isRelay() {
    return !scheme.equals("stun");
  }

  @Override
  public String toString() {
    String url = scheme + ":" + NetUtil.toSocketAddressString(host, port);
    return isRelay() ? url + "?transport=" + (isTcp ? "tcp" : "udp") : url;
  }
}
