package dev.parley.node.cluster;

import static java.util.Objects.requireNonNull;

import dev.parley.base.TokenBucket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jgroups.Address;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.blocks.cs.TcpConnection;
import org.jgroups.blocks.cs.TcpServer;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.DefaultSocketFactory;
import org.jgroups.util.ThreadFactory;
import org.jgroups.util.TimeScheduler;
import org.jgroups.util.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The connections of JGroups, in mutual TLS. A member sends on those that it has dialled, and
/// reads from those that it has accepted.
///
/// JGroups has a switch for TLS, but it then waits for each handshake in the one thread that
/// accepts, or that sends. One silent stranger would stop the cluster. Here each handshake has its
/// own thread and a deadline.
final class TlsServer extends TcpServer {

  static final String PROTOCOL = "TLSv1.3";

  /// The send queue's capacity per connection. JGroups retransmits dropped messages.
  private static final int MAX_WAITING_MESSAGES = 64;

  private static final long HANDSHAKE_SECONDS = 10;

  /// The idle timeout of a connection; healthy members send a heartbeat every second.
  private static final long IDLE_MS = 60_000;

  private static final Logger LOG = LoggerFactory.getLogger(TlsServer.class);

  private final TimeScheduler timer;
  private final SSLContext tls;
  private final Consumer<Address> onUnreachable;
  private final PendingHandshakes pending = new PendingHandshakes();
  private final Map<Address, Queue<byte[]>> dialling = new ConcurrentHashMap<>();
  private final Set<Address> dialled = ConcurrentHashMap.newKeySet();
  private final TokenBucket warnings = new TokenBucket(1, 1, slowTime());

  TlsServer(
      ThreadFactory threads,
      TimeScheduler timer,
      InetSocketAddress address,
      SSLContext tls,
      Consumer<Address> onUnreachable)
      throws Exception {
    super(
        threads,
        new DefaultSocketFactory(),
        address.getAddress(),
        address.getPort(),
        address.getPort(),
        null,
        0,
        0);
    this.timer = timer;
    this.tls = tls;
    this.onUnreachable = onUnreachable;
    tcpNodelay(true).connExpireTimeout(IDLE_MS).reaperInterval(IDLE_MS).logDetails(false);
    acceptor =
        threads.newThread(
            new Acceptor() {
              @Override
              protected void handleAccept(Socket socket) {
                pending.add(socket);
                threads.newThread(() -> accept(socket), "accept").start();
              }
            },
            "acceptor");
  }

  private void accept(Socket socket) {
    Future<?> deadline = closeLater(socket);
    try {
      SSLSocket secure = (SSLSocket) tls.getSocketFactory().createSocket(socket, null, true);
      SSLParameters parameters = new SSLParameters(null, new String[] {PROTOCOL});
      parameters.setNeedClientAuth(true);
      parameters.setSNIMatchers(List.of(SNIHostName.createSNIMatcher(name(local_addr))));
      open(secure, parameters);
    } catch (Exception e) {
      refuse(socket, e);
    } finally {
      deadline.cancel(false);
      pending.remove(socket);
    }
  }

  @Override
  public void send(Address to, byte[] data, int offset, int length) {
    Connection connection = conns.get(to);
    if (connected(connection)) {
      write(requireNonNull(connection), data, offset, length);
    } else if (running.get()) {
      Queue<byte[]> first = new ArrayBlockingQueue<>(MAX_WAITING_MESSAGES);
      Queue<byte[]> earlier = dialling.putIfAbsent(to, first);
      (earlier == null ? first : earlier).offer(Arrays.copyOfRange(data, offset, offset + length));
      if (earlier == null) {
        factory.newThread(() -> dial((IpAddress) to), "dial").start();
      }
    }
  }

  private void dial(IpAddress to) {
    Socket socket = new Socket();
    Future<?> deadline = closeLater(socket);
    Connection connection;
    try {
      socket.connect(new InetSocketAddress(to.getIpAddress(), to.getPort()));
      SSLSocket secure =
          (SSLSocket) tls.getSocketFactory().createSocket(socket, name(to), to.getPort(), true);
      SSLParameters parameters = new SSLParameters(null, new String[] {PROTOCOL});
      parameters.setServerNames(List.of(new SNIHostName(name(to))));
      connection = open(secure, parameters);
    } catch (Exception e) {
      refuse(socket, e);
      dialling.remove(to);
      onUnreachable.accept(to);
      return;
    } finally {
      deadline.cancel(false);
    }
    dialled.add(to);
    requireNonNull(dialling.remove(to))
        .forEach(message -> write(connection, message, 0, message.length));
  }

  /// Returns a member's TLS server name (SNI). Every other member rejects that name, so an attacker
  /// at a dead member's address cannot relay connections to a live one.
  static String name(Address member) {
    IpAddress address = (IpAddress) member;
    String host = HexFormat.of().formatHex(address.getIpAddress().getAddress());
    return host + "-" + address.getPort() + ".parley";
  }

  /// JGroups sees a socket only after its handshake.
  private Connection open(SSLSocket socket, SSLParameters parameters) throws Exception {
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    Connection connection = new TcpConnection(socket, this);
    replaceConnection(connection.peerAddress(), connection);
    connection.start();
    if (!running.get()) {
      closeConnection(connection);
    }
    return connection;
  }

  private void write(Connection connection, byte[] data, int offset, int length) {
    try {
      connection.send(data, offset, length);
    } catch (Exception _) {
      closeConnection(connection);
    }
  }

  /// Closes the outbound connections to members that have left. Inbound ones are closed by their
  /// peer, or time out.
  @Override
  @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // The set is concurrent.
  public void retainAll(Collection<Address> members) {
    for (Address to : dialled) {
      if (!members.contains(to) && dialled.remove(to)) {
        closeConnection(to);
      }
    }
  }

  @Override
  public void stop() {
    super.stop();
    pending.closeAll();
  }

  private Future<?> closeLater(Socket socket) {
    return timer.schedule(() -> Util.close(socket), HANDSHAKE_SECONDS, TimeUnit.SECONDS);
  }

  /// Closes a rejected connection. The warning is limited to one a minute, to prevent log flooding.
  private void refuse(Socket socket, Exception failure) {
    Util.close(socket);
    boolean isBroken = failure.getCause() instanceof IOException;
    if (failure instanceof SSLException && !isBroken && mayWarn()) {
      LOG.warn(
          "no TLS with {}; if that is a member of the cluster, compare its cluster.secret_file"
              + " and cluster.host with the settings here",
          socket.getInetAddress().getHostAddress());
    }
    LOG.debug("no connection with {}: {}", socket.getRemoteSocketAddress(), failure.toString());
  }

  private synchronized boolean mayWarn() {
    return warnings.tryTake(slowTime());
  }

  /// Returns monotonic milliseconds slowed by a factor of 60, which turns a per-second limit into a
  /// per-minute one.
  private static long slowTime() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) / 60;
  }
}
