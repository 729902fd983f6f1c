package dev.parley.compat.demos;

import dev.parley.compat.demos.mail.MailOptions;
import dev.parley.compat.demos.server.SocketLimits;
import dev.parley.compat.demos.server.SocketOptions;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions;
import dev.parley.compat.demos.server.signaling.SignalingServerOptions;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.config.Extension;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.db.OpenFiles;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Options of the servers for Demos clients. Start from [#NONE], add the servers that shall run,
/// and pass the result to [NodeOptions#withExtensions].
///
/// @param keeping limits of the messages that both store
public record DemosServerOptions(
    @Nullable SignalingServerOptions signaling,
    @Nullable L2psServerOptions l2ps,
    MailRetention keeping)
    implements Extension {

  /// The retention and size limits of the mail store, as in [MailOptions].
  ///
  /// @param letters the retention of messages, delivered or not
  /// @param log the retention of the audit log; zero for unlimited
  public record MailRetention(
      Duration letters, Duration log, int boxLimit, int conversationLimit, int nameLimit) {

    public static final MailRetention DEFAULT =
        new MailRetention(
            MailOptions.DEFAULT_KEEP_LETTERS,
            MailOptions.DEFAULT_KEEP_LOG,
            MailOptions.DEFAULT_BOX_LIMIT,
            MailOptions.DEFAULT_CONVERSATION_LIMIT,
            MailOptions.DEFAULT_NAME_LIMIT);

    MailOptions in(MailOptions mail) {
      return mail.withTimes(letters, log).withLimits(boxLimit, conversationLimit, nameLimit);
    }
  }

  /// Options with both Demos servers disabled.
  public static final DemosServerOptions NONE =
      new DemosServerOptions(null, null, MailRetention.DEFAULT);

  public DemosServerOptions withSignaling(@Nullable SignalingServerOptions signaling) {
    return new DemosServerOptions(signaling, l2ps, keeping);
  }

  public DemosServerOptions withL2ps(@Nullable L2psServerOptions l2ps) {
    return new DemosServerOptions(signaling, l2ps, keeping);
  }

  @Override
  public int connections() {
    return limits().mapToInt(SocketLimits::sockets).sum();
  }

  @Override
  public DemosServerOptions withConnections(IntUnaryOperator fewer) {
    return new DemosServerOptions(
        signaling == null ? null : signaling.withSockets(lower(signaling.sockets(), fewer)),
        l2ps == null ? null : l2ps.withSockets(lower(l2ps.sockets(), fewer)),
        keeping);
  }

  @Override
  public long heapBytes() {
    long buffers = limits().mapToLong(one -> one.arrivingBytes() + one.unsentBytes()).sum();
    return buffers + (long) connections() * SocketLimits.SOCKET_BYTES;
  }

  @Override
  public long reservedFiles(long limit) {
    return OpenFiles.ofDatabase(limit);
  }

  @Override
  public Servers create(Vertx vertx, NodeOptions options, PrivateKey key, MeterRegistry meters) {
    return new DemosServers(vertx, this, options, key, meters);
  }

  /// Returns the socket limits of the enabled servers.
  private Stream<SocketLimits> limits() {
    return Stream.concat(
        Stream.ofNullable(signaling).map(server -> server.sockets().limits()),
        Stream.ofNullable(l2ps).map(server -> server.sockets().limits()));
  }

  private static SocketOptions lower(SocketOptions sockets, IntUnaryOperator fewer) {
    SocketLimits limits = sockets.limits();
    return sockets.withLimits(
        limits.withSockets(fewer.applyAsInt(limits.sockets()), limits.socketsPerIp()));
  }
}
