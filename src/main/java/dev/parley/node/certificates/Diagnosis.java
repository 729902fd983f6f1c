package dev.parley.node.certificates;

import dev.parley.libp2p.peers.Reach;
import dev.parley.node.bus.Warning.Code;
import dev.parley.node.http.tls.HttpsOptions;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Attributes an ACME failure to DNS, a port or the certificate authority, in a message for the
/// operator.
final class Diagnosis {

  private static final int QUOTED_CHARACTERS = 400;

  /// The certificate authority's error for a failed challenge.
  ///
  /// @param type the last part of the ACME error's name, such as `connection`
  /// @param address the IP address that the authority connected to; empty if unknown
  record Rejection(String type, String detail, String address) {

    /// Whether the DNS lookup failed. The detail is matched too, since the Pebble ACME server uses
    /// other error types for this.
    boolean isFailedLookup() {
      return type.equals("dns") || detail.matches("(?is).*resolv(e|ing) URL.*");
    }
  }

  private final HttpsOptions options;
  private final List<InetAddress> ownAddresses;

  Diagnosis(HttpsOptions options, List<InetAddress> ownAddresses) {
    this.options = options;
    this.ownAddresses = ownAddresses;
  }

  static List<InetAddress> addressesOfThisMachine() {
    try {
      return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).toList();
    } catch (SocketException _) {
      return List.of();
    }
  }

  /// Diagnoses a failed ACME challenge.
  ///
  /// @param port the port to which the certificate authority connects
  /// @param ownPort the port on which the node serves the challenge
  CertificateFailure ofChallenge(Rejection rejection, int port, int ownPort) {
    String domain = options.domain();
    String said = said(rejection.detail());
    if (rejection.isFailedLookup()) {
      return new CertificateFailure(
          Code.CERTIFICATE_DNS,
          String.format(
              Locale.ROOT,
              "the authority cannot find %s in DNS. The name needs an A or AAAA record with this machine's public address. %s",
              domain,
              said));
    }
    return switch (rejection.type()) {
      case "caa" ->
          new CertificateFailure(
              Code.CERTIFICATE_DNS,
              "the CAA records in DNS do not let this authority issue for " + domain + ". " + said);
      case "connection" -> ofPort(rejection, "cannot connect to port %d of %s", port, ownPort);
      case "tls", "unauthorized", "incorrectResponse" ->
          ofPort(rejection, "did not get this node's response on port %d of %s", port, ownPort);
      default -> refused(rejection.detail());
    };
  }

  private CertificateFailure ofPort(Rejection rejection, String what, int port, int ownPort) {
    String domain = options.domain();
    String happened = "the authority " + String.format(Locale.ROOT, what, port, domain) + ". ";
    String said = said(rejection.detail());
    InetAddress used = NetUtil.createInetAddressFromIpAddressString(rejection.address());
    boolean isOwn = used != null && ownAddresses.contains(used);
    if (used != null && !isOwn && !options.isIpAddress() && hasPublicAddressLike(used)) {
      return new CertificateFailure(
          Code.CERTIFICATE_DNS,
          String.format(
              Locale.ROOT,
              "%sDNS has the address %s for this name, and this machine has another public address. Correct the %s record. %s",
              happened,
              rejection.address(),
              used instanceof Inet6Address ? "AAAA" : "A",
              said));
    }
    String advice =
        isOwn
            ? "The address is this machine's. Check that "
                + (rejection.type().equals("connection")
                    ? "no firewall blocks the port"
                    : "no other program has the port")
            : String.format(
                Locale.ROOT,
                "Check that %s leads to this machine, and that firewall and router let the port through",
                domain);
    String forward =
        ownPort == port
            ? ""
            : String.format(
                Locale.ROOT,
                "The node listens on port %d, so port %d must be forwarded to it. ",
                ownPort,
                port);
    return new CertificateFailure(Code.CERTIFICATE_PORT, happened + advice + ". " + forward + said);
  }

  /// Whether this machine has a public address to compare with the one in DNS. Behind NAT it has
  /// none.
  private boolean hasPublicAddressLike(InetAddress used) {
    return ownAddresses.stream()
        .anyMatch(own -> own.getClass() == used.getClass() && Reach.of(own) == Reach.ANYWHERE);
  }

  CertificateFailure refused(@Nullable String detail) {
    return ofAuthority("issues no certificate for " + options.domain() + ". " + said(detail));
  }

  CertificateFailure limited(@Nullable String detail) {
    return ofAuthority("refuses because of one of its rate limits. " + said(detail));
  }

  CertificateFailure unreadable(String detail) {
    return ofAuthority("sent a response that the node cannot use: " + printable(detail));
  }

  CertificateFailure unreachable(IOException failure) {
    String reason = printable(String.valueOf(failure.getMessage()));
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException) {
        reason =
            "this machine does not trust its certificate. For a private authority, set"
                + " https.acme_root; otherwise check the clock and the system's root certificates";
      } else if (cause instanceof UnknownHostException) {
        reason = "this machine cannot find that name in DNS";
      } else if (cause == failure && cause instanceof SocketException) {
        reason = "the connection failed";
      } else if (cause instanceof SocketTimeoutException) {
        return ofAuthority("timed out");
      }
    }
    return ofAuthority("cannot be reached: " + reason);
  }

  CertificateFailure ofAuthority(String what) {
    return new CertificateFailure(
        Code.CERTIFICATE_AUTHORITY,
        "the authority " + options.acmeUrl().getAuthority() + " " + what);
  }

  private static String said(@Nullable String detail) {
    return "It says: \"" + printable(String.valueOf(detail)) + "\"";
  }

  /// Sanitizes untrusted text from the network for the log and the terminal.
  static String printable(String text) {
    String cut =
        text.length() > QUOTED_CHARACTERS ? text.substring(0, QUOTED_CHARACTERS) + "..." : text;
    return cut.replaceAll("[^ -~]+", " ").strip();
  }
}
