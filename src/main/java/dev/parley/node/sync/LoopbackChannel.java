package dev.parley.node.sync;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import io.vertx.core.Future;

/** A sync channel to this node's own server, without a network. */
final class LoopbackChannel implements SyncChannel {

  private final SyncServer server;

  LoopbackChannel(SyncServer server) {
    this.server = server;
  }

  @Override
  @SuppressWarnings("unchecked") // The codec decodes the type that belongs to the request.
  public <A extends SyncResponse> Future<A> ask(SyncRequest<A> request) {
    return server
        .answer(SyncCodec.encode(request))
        .map(
            encoded -> {
              SyncResponse answer;
              try {
                answer = SyncCodec.decodeAnswer(request, encoded);
              } catch (MalformedException e) {
                throw new Libp2pException(Reason.VIOLATION, e.getMessage());
              }
              if (answer instanceof SyncResponse.Error error) {
                throw new Libp2pException(Reason.UNSUPPORTED, error.message());
              }
              return (A) answer;
            });
  }
}
