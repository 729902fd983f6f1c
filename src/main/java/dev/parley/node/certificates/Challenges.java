package dev.parley.node.certificates;

import dev.parley.node.http.tls.Certificates;
import dev.parley.node.http.tls.CertifiedKey;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import org.shredzone.acme4j.Identifier;
import org.shredzone.acme4j.challenge.Challenge;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.challenge.TlsAlpn01Challenge;

/// The ACME challenge types by which this node can prove control of its domain.
final class Challenges {

  /// An ACME challenge type.
  ///
  /// @param port the port to which the certificate authority connects
  /// @param ownPort the port on which the node listens
  record Way(String type, int port, int ownPort) {}

  private final Certificates served;
  private final RedirectServer redirect;
  private final List<Way> ways;

  /// @param redirectPort 0 if the redirect server does not listen
  Challenges(Certificates served, int httpsPort, RedirectServer redirect, int redirectPort) {
    this.served = served;
    this.redirect = redirect;
    Way tls = new Way(TlsAlpn01Challenge.TYPE, 443, httpsPort);
    Way http = new Way(Http01Challenge.TYPE, 80, redirectPort);
    this.ways = redirectPort == 0 ? List.of(tls) : List.of(tls, http);
  }

  /// Returns the challenge types in order of preference.
  List<Way> ways() {
    return ways;
  }

  void open(Challenge challenge, Identifier name) {
    if (challenge instanceof TlsAlpn01Challenge tls) {
      KeyPair key = rsaKey();
      served.setChallenge(
          new CertifiedKey(key.getPrivate(), List.of(tls.createCertificate(key, name))));
    } else if (challenge instanceof Http01Challenge http) {
      redirect.answerChallenges(Map.of(http.getToken(), http.getAuthorization()));
    }
  }

  /// Generates the key of a challenge certificate, which acme4j can sign only with RSA.
  private static KeyPair rsaKey() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      return generator.generateKeyPair();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  void close() {
    served.clearChallenge();
    redirect.answerChallenges(Map.of());
  }
}
