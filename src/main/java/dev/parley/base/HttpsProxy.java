package dev.parley.base;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The HTTP proxy through which a machine makes its HTTPS connections, as the environment variables
/// `HTTPS_PROXY` and `NO_PROXY` name it.
///
/// @param host a name or an IP address, without brackets
public record HttpsProxy(String host, int port, @Nullable String user, @Nullable String password) {

  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern IP4 = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET);
  private static final Pattern IP6 = Pattern.compile("[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*");

  /// The proxy for an HTTPS server; none for this machine and for servers in `NO_PROXY`. No name is
  /// resolved.
  ///
  /// @throws MalformedException if the server needs the proxy, and `HTTPS_PROXY` cannot be used
  public static Optional<HttpsProxy> forServer(
      String host, int port, Map<String, String> environment) {
    String url = variable("HTTPS_PROXY", environment);
    if (url.isEmpty()) {
      return Optional.empty();
    }
    String server = withoutBrackets(host.toLowerCase(Locale.ROOT));
    String direct = "localhost,127.0.0.0/8,::1," + variable("NO_PROXY", environment);
    boolean isDirect =
        Arrays.stream(direct.toLowerCase(Locale.ROOT).split("[,\\s]+"))
            .anyMatch(entry -> matches(entry, server, port));
    return isDirect ? Optional.empty() : Optional.of(parse(url));
  }

  /// Returns the proxy for an HTTPS URL from this process's environment; empty for other schemes.
  public static Optional<HttpsProxy> forUrl(URI url) {
    return "https".equals(url.getScheme())
        ? forServer(url.getHost(), url.getPort() < 0 ? 443 : url.getPort(), System.getenv())
        : Optional.empty();
  }

  /// Reads a proxy variable. The lowercase name takes precedence, as in curl.
  private static String variable(String name, Map<String, String> environment) {
    return Stream.of(name.toLowerCase(Locale.ROOT), name)
        .map(each -> environment.getOrDefault(each, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }

  /// Parses a proxy URL. Errors never quote the URL, since it may contain a password.
  private static HttpsProxy parse(String text) {
    URI url;
    try {
      url = new URI(text.contains("://") ? text : "http://" + text).parseServerAuthority();
    } catch (URISyntaxException _) {
      throw unusable();
    }
    if (!"http".equalsIgnoreCase(url.getScheme())
        || url.getHost() == null
        || url.getPort() == 0
        || url.getPort() > 0xffff) {
      throw unusable();
    }
    String host = withoutBrackets(url.getHost());
    int port = url.getPort() < 0 ? 80 : url.getPort();
    if (url.getRawUserInfo() == null) {
      return new HttpsProxy(host, port, null, null);
    }
    String[] login = url.getRawUserInfo().split(":", 2);
    return new HttpsProxy(host, port, decode(login[0]), login.length > 1 ? decode(login[1]) : "");
  }

  private static MalformedException unusable() {
    return new MalformedException(
        "HTTPS_PROXY must look like http://proxy.example.org:3128 or"
            + " http://user:password@proxy.example.org:3128, with special characters in the"
            + " password percent-encoded");
  }

  private static String decode(String text) {
    return new String(PercentEncoding.decode(text), StandardCharsets.UTF_8);
  }

  /// Whether a server matches a `NO_PROXY` entry: `*`, a domain, an IP address or a CIDR block,
  /// with an optional port.
  private static boolean matches(String entry, String server, int port) {
    String suffix = ":" + port;
    boolean hasPort = entry.endsWith(suffix) && !IP6.matcher(entry).matches();
    String bare =
        withoutBrackets(hasPort ? entry.substring(0, entry.length() - suffix.length()) : entry);
    if (bare.equals("*")) {
      return true;
    }
    byte[] ip = ip(server);
    if (ip != null) {
      return isInBlock(ip, bare);
    }
    String domain = bare.replaceFirst("^\\*?\\.", "");
    return !domain.isEmpty() && (server.equals(domain) || server.endsWith("." + domain));
  }

  private static boolean isInBlock(byte[] ip, String block) {
    String[] parts = block.split("/", 2);
    byte[] first = ip(parts[0]);
    if (first == null
        || first.length != ip.length
        || parts.length > 1 && !parts[1].matches("\\d{1,3}")) {
      return false;
    }
    int free = parts.length > 1 ? Math.max(0, 8 * ip.length - Integer.parseInt(parts[1])) : 0;
    return new BigInteger(1, ip).xor(new BigInteger(1, first)).bitLength() <= free;
  }

  /// The bytes of an IP address; null for any other text.
  private static byte @Nullable [] ip(String text) {
    boolean isIp6 = IP6.matcher(text).matches();
    if (!isIp6 && !IP4.matcher(text).matches()) {
      return null;
    }
    try {
      // The brackets keep an invalid IPv6 address from triggering a DNS lookup.
      return InetAddress.getByName(isIp6 ? "[" + text + "]" : text).getAddress();
    } catch (UnknownHostException _) {
      return null;
    }
  }

  private static String withoutBrackets(String host) {
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }

  /// The host and port, without the password.
  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
