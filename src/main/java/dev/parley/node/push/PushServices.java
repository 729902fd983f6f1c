package dev.parley.node.push;

import dev.parley.base.MalformedException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The allowlist of push services, so that nobody can make the node attack other hosts (SSRF).
final class PushServices {

  static final String FIELD = "endpoint";

  private static final int MAX_LENGTH = 1_024;

  private static final Set<String> KNOWN = Set.of("fcm.googleapis.com");

  /// Some builds of Chromium subscribe here. The host has other services on other paths.
  private static final String CHROMIUM = "https://jmt17.google.com/fcm/send/";

  private static final String APPLE = ".push.apple.com";

  /// All subdomains of these domains are allowed.
  private static final List<String> KNOWN_ZONES =
      List.of(APPLE, ".push.services.mozilla.com", ".notify.windows.com");

  private final List<String> named;

  /// @param named additional hosts from the settings
  PushServices(List<String> named) {
    this.named = named.stream().map(host -> host.toLowerCase(Locale.ROOT)).toList();
  }

  /// Checks the URL that a browser got from its push service.
  URI check(String endpoint) {
    URI uri = parse(endpoint);
    if (!"https".equals(uri.getScheme()) || uri.getHost() == null || uri.getRawPath() == null) {
      throw new MalformedException(FIELD, "must be an https URL");
    }
    boolean isPlain = uri.getRawUserInfo() == null && uri.getRawFragment() == null;
    if (!isPlain || uri.getPort() != -1 && uri.getPort() != PushNetwork.HTTPS) {
      throw new MalformedException(FIELD, "must have no user, port or fragment");
    }
    if (!knows(uri.getHost()) && !isOfChromium(endpoint)) {
      throw new MalformedException(
          FIELD,
          "is not of a push service that this node knows; its operator can add the host to the"
              + " setting http.push_hosts");
    }
    return uri;
  }

  private static URI parse(String endpoint) {
    if (endpoint.length() > MAX_LENGTH) {
      throw new MalformedException(FIELD, "must have at most " + MAX_LENGTH + " characters");
    }
    // A URI may contain non-ASCII letters, which are invalid in a header or request line.
    if (!endpoint.chars().allMatch(c -> c > ' ' && c < 0x7f)) {
      throw new MalformedException(FIELD, "must be an https URL");
    }
    try {
      return new URI(endpoint);
    } catch (URISyntaxException _) {
      throw new MalformedException(FIELD, "must be an https URL");
    }
  }

  private static boolean isOfChromium(String endpoint) {
    return endpoint.startsWith(CHROMIUM)
        && endpoint.substring(CHROMIUM.length()).matches("[\\w:-]+");
  }

  static boolean isApple(String host) {
    return host.endsWith(APPLE);
  }

  /// Names the service of a host. All hosts of a known domain are one service.
  static String serviceOf(String host) {
    return KNOWN_ZONES.stream()
        .filter(host::endsWith)
        .findAny()
        .map(zone -> zone.substring(1))
        .orElse(host);
  }

  private boolean knows(String host) {
    return KNOWN.contains(host)
        || named.contains(host)
        || KNOWN_ZONES.stream().anyMatch(zone -> host.endsWith(zone));
  }
}
