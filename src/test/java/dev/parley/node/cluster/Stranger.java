package dev.parley.node.cluster;

import static dev.parley.node.cluster.TestMember.LOOPBACK;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.jgroups.util.Util;

/// The sockets of somebody who can reach a cluster's ports and listen at its addresses.
final class Stranger implements AutoCloseable {

  static final ClusterSecret GUESS = ClusterSecret.of(Arrays.copyOf(new byte[] {1}, 32));

  private static final int PATIENCE_MS = 60_000;

  private final List<Closeable> sockets = new CopyOnWriteArrayList<>();

  /// TLS that trusts everybody, and shows this certificate, or none if it is null.
  static SSLContext tls(Vertx vertx, DerivedCertificate certificate) throws Exception {
    KeyManager[] keys =
        certificate == null
            ? null
            : certificate.identity().getKeyManagerFactory(vertx).getKeyManagers();
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
    return context;
  }

  Socket connect(int port) throws IOException {
    return keep(new Socket(LOOPBACK, port));
  }

  Socket connect(int port, SSLContext tls) throws IOException {
    return tls.getSocketFactory().createSocket(connect(port), LOOPBACK, port, true);
  }

  ServerSocket listen(int port) throws IOException {
    ServerSocket listener = new ServerSocket(port, 50, InetAddress.getByName(LOOPBACK));
    listener.setSoTimeout(PATIENCE_MS);
    sockets.add(listener);
    return listener;
  }

  Socket accept(ServerSocket listener) throws IOException {
    return keep(listener.accept());
  }

  /// Answers a member that dials as a TLS server, and returns what the member sends in it.
  byte[] impersonate(ServerSocket listener, SSLContext tls) throws IOException {
    return readToEnd(tls.getSocketFactory().createSocket(accept(listener), null, true));
  }

  private Socket keep(Socket socket) throws IOException {
    socket.setSoTimeout(PATIENCE_MS);
    sockets.add(socket);
    return socket;
  }

  /// Passes on all bytes in the background, and returns the growing copy of them.
  static ByteArrayOutputStream relay(Socket from, Socket to) {
    ByteArrayOutputStream seen = new ByteArrayOutputStream();
    new Thread(
            () -> {
              try (InputStream in = from.getInputStream();
                  OutputStream out = to.getOutputStream()) {
                byte[] buffer = new byte[4_096];
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                  seen.write(buffer, 0, count);
                  out.write(buffer, 0, count);
                }
              } catch (IOException _) {
                // One side has closed its connection.
              }
            })
        .start();
    return seen;
  }

  /// Writes what the other side lets through.
  static void write(Socket socket, byte[] bytes) {
    try {
      socket.getOutputStream().write(bytes);
    } catch (IOException _) {
      // It was refused.
    }
  }

  /// All that arrives until the other side ends the connection. Fails if it stays open.
  static byte[] readToEnd(Socket socket) {
    ByteArrayOutputStream read = new ByteArrayOutputStream();
    try {
      socket.getInputStream().transferTo(read);
    } catch (SocketTimeoutException e) {
      throw new AssertionError("the connection stays open", e);
    } catch (IOException _) {
      // An alert of TLS or a reset ends it too.
    }
    return read.toByteArray();
  }

  @Override
  public void close() {
    sockets.forEach(Util::close);
  }
}
