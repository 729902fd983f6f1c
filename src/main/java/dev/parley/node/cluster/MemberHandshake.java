package dev.parley.node.cluster;

import com.hazelcast.nio.MemberSocketInterceptor;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mutual challenge-response authentication on each new Hazelcast connection. A member that does not
 * know the secret is disconnected before Hazelcast reads anything.
 *
 * <p>The proof does not name the connection. So an attacker whom a member dials can relay it, and
 * is then accepted without the secret.
 */
final class MemberHandshake implements MemberSocketInterceptor {

  private static final int NONCE_BYTES = 32;
  private static final int TIMEOUT_MILLIS = 5_000;

  private static final String CONNECTING = "connecting";
  private static final String ACCEPTING = "accepting";

  private static final Logger LOG = LoggerFactory.getLogger(MemberHandshake.class);

  private static final long LOG_INTERVAL = TimeUnit.MINUTES.toNanos(1);

  private final AtomicLong loggedAt = new AtomicLong(System.nanoTime() - LOG_INTERVAL);
  private final ClusterSecret secret;
  private final SecureRandom random = new SecureRandom();

  MemberHandshake(ClusterSecret secret) {
    this.secret = secret;
  }

  @Override
  public void init(Properties properties) {
    // There is nothing to configure.
  }

  @Override
  public void onConnect(Socket socket) throws IOException {
    byte[] own = nonce();
    socket.getOutputStream().write(own);
    byte[] theirs = read(socket, NONCE_BYTES);
    socket.getOutputStream().write(secret.proof(CONNECTING, own, theirs));
    require(socket, secret.proof(ACCEPTING, own, theirs));
  }

  @Override
  public void onAccept(Socket socket) throws IOException {
    byte[] theirs = read(socket, NONCE_BYTES);
    byte[] own = nonce();
    socket.getOutputStream().write(own);
    require(socket, secret.proof(CONNECTING, theirs, own));
    socket.getOutputStream().write(secret.proof(ACCEPTING, theirs, own));
  }

  private byte[] nonce() {
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    return nonce;
  }

  private void require(Socket socket, byte[] proof) throws IOException {
    if (!MessageDigest.isEqual(proof, read(socket, proof.length))) {
      throw rejected(socket);
    }
  }

  /** Logs at most once a minute, because an attacker can cause this at will. */
  private IOException rejected(Socket socket) {
    long now = System.nanoTime();
    long last = loggedAt.get();
    if (now - last >= LOG_INTERVAL && loggedAt.compareAndSet(last, now)) {
      LOG.warn("{} does not have the secret of this cluster", socket.getRemoteSocketAddress());
    }
    return new IOException("the peer does not have the secret of this cluster");
  }

  private byte[] read(Socket socket, int length) throws IOException {
    socket.setSoTimeout(TIMEOUT_MILLIS);
    InputStream in = socket.getInputStream();
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw rejected(socket);
    }
    return bytes;
  }
}
