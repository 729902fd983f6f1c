package dev.parley.libp2p.host;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PublicKey;
import dev.parley.libp2p.multistream.Multistream;
import dev.parley.libp2p.transport.Duplex;
import dev.parley.libp2p.transport.RawConnection;
import dev.parley.libp2p.transport.Security;
import dev.parley.libp2p.transport.Security.Secured;
import dev.parley.libp2p.yamux.HostBudget;
import dev.parley.libp2p.yamux.YamuxOptions;
import dev.parley.libp2p.yamux.YamuxSession;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Upgrades a raw connection: negotiates the security protocol, runs its handshake, and negotiates
/// the stream multiplexer.
final class Upgrader {

  @FunctionalInterface
  interface Admission {

    /// Returns why a peer is refused; null if it is accepted.
    @Nullable Libp2pException refusal(PeerId peer);
  }

  /// An authenticated, multiplexed connection.
  record Upgraded(
      CountedLink link,
      boolean initiator,
      PublicKey remoteKey,
      byte[] handshakeHash,
      YamuxSession session) {}

  private final Loop loop;
  private final Security security;
  private final YamuxOptions yamux;
  private final HostBudget buffers;
  private final Admission admission;

  Upgrader(
      Loop loop, Security security, YamuxOptions yamux, HostBudget buffers, Admission admission) {
    this.loop = loop;
    this.security = security;
    this.yamux = yamux;
    this.buffers = buffers;
    this.admission = admission;
  }

  /// Upgrades a raw connection, and closes it on failure or timeout.
  Future<Upgraded> upgrade(
      CountedLink link, boolean initiator, @Nullable PeerId expected, long timeoutMillis) {
    Promise<Upgraded> promise = Promise.promise();
    Loop.Timer timeout =
        loop.schedule(
            timeoutMillis,
            () ->
                fail(
                    link,
                    promise,
                    new Libp2pException(Reason.TIMEOUT, "the handshake took too long")));
    Future.succeededFuture()
        .compose(_ -> agree(link, security.protocol(), initiator, timeoutMillis))
        .compose(_ -> security.secure(link, initiator, expected))
        .compose(this::admit)
        .compose(secured -> muxed(secured, initiator, timeoutMillis))
        .onComplete(
            secured -> {
              timeout.cancel();
              finish(link, initiator, secured, promise);
            },
            failure -> {
              timeout.cancel();
              fail(link, promise, failure);
            });
    return promise.future();
  }

  private void finish(
      CountedLink link, boolean initiator, Secured secured, Promise<Upgraded> promise) {
    if (promise.future().isComplete()) {
      return;
    }
    YamuxSession session = new YamuxSession(secured.channel(), initiator, loop, yamux, buffers);
    promise.complete(
        new Upgraded(link, initiator, secured.remoteKey(), secured.handshakeHash(), session));
  }

  private static void fail(RawConnection link, Promise<Upgraded> promise, Throwable failure) {
    if (promise.tryFail(failure)) {
      link.close(failure);
    }
  }

  private Future<String> agree(Duplex channel, String on, boolean initiator, long timeoutMillis) {
    return initiator
        ? Multistream.propose(channel, List.of(on), loop, timeoutMillis)
        : Multistream.answer(channel, on::equals, loop, timeoutMillis);
  }

  private Future<Secured> admit(Secured secured) {
    Libp2pException refusal = admission.refusal(secured.remoteKey().peerId());
    return refusal == null ? Future.succeededFuture(secured) : Future.failedFuture(refusal);
  }

  /// Early muxer negotiation: the other side may have named its muxers in the handshake.
  private Future<Secured> muxed(Secured secured, boolean initiator, long timeoutMillis) {
    List<String> named = secured.remoteMuxers();
    if (named.contains(YamuxSession.PROTOCOL)) {
      return Future.succeededFuture(secured);
    }
    if (!named.isEmpty()) {
      return Future.failedFuture(
          new Libp2pException(
              Reason.UNSUPPORTED, "the peer has no muxer in common with this host"));
    }
    return agree(secured.channel(), YamuxSession.PROTOCOL, initiator, timeoutMillis).map(secured);
  }
}
