package dev.parley.node.http.tls;

import dev.parley.crypto.SelfSigned;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpTestNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/// Two certificates for 127.0.0.1, and clients that trust them.
public final class TestTls {

  public static final CertifiedKey FIRST = certificate("ip:127.0.0.1");
  static final CertifiedKey SECOND = certificate("ip:127.0.0.1,dns:second.example");

  private TestTls() {}

  public static HttpOptions options() {
    HttpsOptions https = HttpsOptions.OFF.withDomain("127.0.0.1").withPorts("127.0.0.1", 0, 0);
    return HttpTestNode.options().withInstances(1).withHttps(https);
  }

  /// A node with a certificate, whose users call it by HTTP/2.
  static HttpTestNode node(Path directory, HttpOptions options) {
    HttpTestNode node = HttpTestNode.withStore(directory, options);
    node.certificates().set(FIRST);
    use(node, HttpClient.Version.HTTP_2);
    return node;
  }

  static HttpClient use(HttpTestNode node, HttpClient.Version version) {
    HttpClient client = HttpClient.newBuilder().sslContext(context()).version(version).build();
    node.servedAt("https://127.0.0.1:" + node.httpsPort(), client);
    return client;
  }

  /// A connection whose handshake is done.
  static SSLSocket connect(HttpTestNode node, String version, String... protocols)
      throws IOException {
    return secure(plain(node, "127.0.0.1"), version, protocols);
  }

  /// A connection from an address of the loopback network that has sent nothing.
  static Socket plain(HttpTestNode node, String from) throws IOException {
    return plain(node.httpsPort(), from);
  }

  static Socket plain(int port, String from) throws IOException {
    Socket socket = new Socket();
    socket.bind(new InetSocketAddress(from, 0));
    socket.connect(new InetSocketAddress("127.0.0.1", port));
    socket.setSoTimeout(20_000);
    socket.setTcpNoDelay(true);
    return socket;
  }

  static SSLSocket secure(Socket plain, String version, String... protocols) throws IOException {
    SSLSocket socket =
        (SSLSocket)
            context().getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setProtocols(new String[] {version});
    parameters.setApplicationProtocols(protocols);
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  /// A new one each time, so that no session is resumed.
  public static SSLContext context() {
    try {
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      trusted.setCertificateEntry("first", FIRST.certificate());
      trusted.setCertificateEntry("second", SECOND.certificate());
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static CertifiedKey certificate(String subject) {
    char[] password = SelfSigned.PASSWORD.toCharArray();
    try {
      Path file = SelfSigned.in(Files.createTempDirectory("tls"), subject);
      KeyStore store = KeyStore.getInstance("PKCS12");
      try (InputStream bytes = Files.newInputStream(file)) {
        store.load(bytes, password);
      }
      Files.delete(file);
      Files.delete(file.getParent());
      return new CertifiedKey(
          (PrivateKey) store.getKey("node", password),
          List.of((X509Certificate) store.getCertificate("node")));
    } catch (IOException | InterruptedException | GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }
}
