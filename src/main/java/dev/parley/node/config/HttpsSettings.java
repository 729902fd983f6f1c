package dev.parley.node.config;

import dev.parley.base.HostPort;
import dev.parley.base.failure.FailureText;
import dev.parley.base.netty.PortUnavailableException;
import dev.parley.node.CannotStartException;
import dev.parley.node.InvalidSettingException;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.tls.HttpsOptions;
import io.netty.util.NetUtil;
import java.net.IDN;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads `domain` and the table `[https]`, and sets what follows from the domain.
public final class HttpsSettings {

  static final String DOMAIN_RULE =
      "must be a name such as chat.example.org, or an IP address; without https:// and a port";

  private static final int NAME_LENGTH = 253;
  private static final Pattern NAME =
      Pattern.compile("([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)*[a-z]([a-z0-9-]*[a-z0-9])?");
  private static final Pattern EMAIL = Pattern.compile("[^\\s@:,]+@[^\\s@:,]+");

  private HttpsSettings() {}

  static HttpsOptions read(Settings settings) {
    HttpsOptions defaults = HttpsOptions.OFF;
    String text = settings.text("domain", "").strip();
    String domain = text.isEmpty() ? null : domain(text);
    if (!text.isEmpty() && domain == null) {
      throw settings.wrong("domain", DOMAIN_RULE);
    }
    String host = settings.text("https.host", defaults.host());
    if (host.isBlank()) {
      throw settings.wrong("https.host", "must be a host name or an IP address");
    }
    int port = settings.integer("https.port", defaults.port(), 0, 65_535);
    int redirectPort = settings.integer("https.redirect_port", defaults.redirectPort(), 0, 65_535);
    if (redirectPort != 0 && redirectPort == port) {
      throw settings.wrong("https.redirect_port", "must differ from https.port; 0 turns it off");
    }
    Path certificate = file(settings, "https.certificate");
    Path key = file(settings, "https.key");
    if (certificate == null != (key == null)) {
      throw key == null
          ? settings.wrong("https.certificate", "needs https.key too")
          : settings.wrong("https.key", "needs https.certificate too");
    }
    if (certificate != null && domain == null) {
      throw settings.wrong("https.certificate", "needs domain too: the name in the certificate");
    }
    String email = settings.text("https.email", defaults.email());
    if (!email.isEmpty() && !EMAIL.matcher(email).matches()) {
      throw settings.wrong("https.email", "must be an address such as you@example.org");
    }
    return new HttpsOptions(
        domain,
        host,
        port,
        redirectPort,
        certificate,
        key,
        acmeUrl(settings, defaults.acmeUrl()),
        file(settings, "https.acme_root"),
        email);
  }

  /// Normalizes a host name or an IP address as browsers do; returns null if it is invalid.
  static @Nullable String domain(String text) {
    InetAddress address = NetUtil.createInetAddressFromIpAddressString(text);
    if (address != null) {
      return address.isAnyLocalAddress() ? null : NetUtil.toAddressString(address);
    }
    try {
      String name = IDN.toASCII(text).toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
      return name.length() <= NAME_LENGTH && NAME.matcher(name).matches() ? name : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /// Derives defaults: the public URL from the domain, and the Web Push contact from that URL.
  public static NodeOptions followDomain(NodeOptions options) {
    HttpsOptions https = options.http().https();
    NodeOptions result = options;
    if (https.isOn()) {
      requireNoConflict(options.http());
      // With port 0 the URL is known only when the node listens.
      if (options.membership().url() == null && https.port() != 0) {
        result = result.withUrl(https.url(https.port()));
      }
    }
    return result.withPush(options.push().withDefaultContact(result.membership().url()));
  }

  private static void requireNoConflict(HttpOptions http) {
    if (http.trustForwardedFor()) {
      throw new InvalidSettingException(
          "domain cannot be combined with http.trust_forwarded_for: clients reach the node"
              + " directly, and could forge their address. Behind a proxy, set http.url and no"
              + " domain; without one, turn http.trust_forwarded_for off");
    }
    int port = http.https().port();
    boolean isMetrics = http.operations() != null && http.operations().port() == port;
    if (port != 0 && (isMetrics || http.listens() && http.port() == port)) {
      throw new InvalidSettingException(
          String.format(
              Locale.ROOT,
              "https.port and %s are both %d: each needs a port of its own",
              isMetrics ? "http.metrics_listen" : "http.port",
              port));
    }
  }

  /// Says why the HTTPS port cannot be opened, and what to do.
  public static CannotStartException cannotListen(PortUnavailableException failure) {
    String reason =
        switch (failure.reason()) {
          case PRIVILEGED ->
              "this user may not open that port. Run the node as the service parley, which may; or"
                  + " allow it with `sudo sysctl net.ipv4.ip_unprivileged_port_start=80`; or set"
                  + " https.port = 8443, forward port 443 to it, and set http.url";
          case IN_USE ->
              String.format(
                  Locale.ROOT,
                  "another program uses the port; `sudo ss -ltnp sport = %d` names it. Stop that program."
                      + " Or, if it is a web server that must stay, let it forward to this node, and"
                      + " set http.url and http.trust_forwarded_for in place of domain: see"
                      + " \"Behind a web server\" in the documentation",
                  failure.port());
          case UNKNOWN_HOST, FOREIGN_ADDRESS, OTHER -> FailureText.of(failure);
        };
    return new CannotStartException(
        CannotStartException.Reason.PORT_UNAVAILABLE,
        String.format(
            Locale.ROOT,
            "cannot listen for HTTPS on %s:%d: %s",
            HostPort.inUrl(failure.host()),
            failure.port(),
            reason),
        failure);
  }

  private static @Nullable Path file(Settings settings, String name) {
    return settings.text(name, "").isEmpty() ? null : settings.path(name, null);
  }

  private static URI acmeUrl(Settings settings, URI otherwise) {
    try {
      URI url = new URI(settings.text("https.acme_url", otherwise.toString()));
      if ("https".equals(url.getScheme()) && url.getHost() != null) {
        return url;
      }
    } catch (URISyntaxException _) {
      // Falls through to the validation error.
    }
    throw settings.wrong("https.acme_url", "must be an address that begins with https://");
  }
}
