package dev.parley.node.http.tls;

import static java.util.Objects.requireNonNull;

import io.netty.util.NetUtil;
import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Options of the HTTPS listener. Immutable; start from [#OFF].
///
/// @param domain the DNS name, in lower-case ASCII, or the IP address, without brackets, at which
///   people reach the node; null for no HTTPS
/// @param host the interface to listen on, all
/// @param port 443; 0 for a free one
/// @param redirectPort where plain HTTP is redirected to HTTPS, 80; 0 for nowhere
/// @param certificate a PEM file with the certificate and its chain; null to get one by ACME
/// @param key the PEM file with the private key of `certificate`; null if that is null
/// @param acmeUrl the directory of the certificate authority, Let's Encrypt
/// @param acmeRoot a PEM file to trust for the authority's own HTTPS; null for Java's trust store
/// @param email the operator's address for the authority; empty for none
public record HttpsOptions(
    @Nullable String domain,
    String host,
    int port,
    int redirectPort,
    @Nullable Path certificate,
    @Nullable Path key,
    URI acmeUrl,
    @Nullable Path acmeRoot,
    String email) {

  private static final int STANDARD_PORT = 443;

  public static final HttpsOptions OFF =
      new HttpsOptions(
          null,
          "0.0.0.0",
          STANDARD_PORT,
          80,
          null,
          null,
          URI.create("https://acme-v02.api.letsencrypt.org/directory"),
          null,
          "");

  public boolean isOn() {
    return domain != null;
  }

  /// Whether the node gets its certificate from an authority, and not from files.
  public boolean usesAcme() {
    return isOn() && certificate == null;
  }

  public boolean isIpAddress() {
    return NetUtil.isValidIpV4Address(domain) || NetUtil.isValidIpV6Address(domain);
  }

  /// Whether browsers are told to use only HTTPS for the name (HSTS). They apply that to all ports
  /// of the name, so a node on another port leaves it to the server on the standard one.
  public boolean isStrict() {
    return port == STANDARD_PORT && !isIpAddress() && !requireNonNull(domain).equals("localhost");
  }

  /// Returns the node's public HTTPS URL for this port.
  public URI url(int actualPort) {
    String name = requireNonNull(domain).contains(":") ? "[" + domain + "]" : domain;
    return URI.create("https://" + name + (actualPort == STANDARD_PORT ? "" : ":" + actualPort));
  }

  public HttpsOptions withDomain(String domain) {
    return new HttpsOptions(
        domain, host, port, redirectPort, certificate, key, acmeUrl, acmeRoot, email);
  }

  public HttpsOptions withPorts(String host, int port, int redirectPort) {
    return new HttpsOptions(
        domain, host, port, redirectPort, certificate, key, acmeUrl, acmeRoot, email);
  }
}
