package dev.parley.node.sync;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.MessageBudget;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.protocol.Limits;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds out up to which position of a sibling's arrival log this node has everything, so that an
/// event stream can continue at that sibling. It asks for a position before each session, and a
/// session that leaves nothing out confirms it. Confined to the libp2p event loop.
public final class SiblingPositions {

  static final String PROTOCOL = "/parley/position/1.0.0";

  private static final RequestOptions REQUEST =
      RequestOptions.DEFAULT.withMaxLength(64).withTimeoutMillis(2_000).withMaxPending(1);

  /// The position, and the milliseconds of the newest HLC timestamp up to it.
  private static final Pattern ANSWER = Pattern.compile("([0-9]{1,18}-[0-9a-f]{8}) ([0-9]{1,18})");

  private static final LongConsumer NOTHING = _ -> {};

  private final Host host;
  private final Predicate<PeerId> isSibling;
  private final EventBus bus;
  private final Addresses addresses;

  /// An unlimited memory budget, since the limits on stream count and message length already bound
  /// the memory.
  private final MessageBudget budget = new MessageBudget(Long.MAX_VALUE);

  /// Starts answering siblings; must be called before the host listens.
  public SiblingPositions(
      Host host, Predicate<PeerId> isSibling, EventBus bus, Addresses addresses) {
    this.host = host;
    this.isSibling = isSibling;
    this.bus = bus;
    this.addresses = addresses;
    host.handle(PROTOCOL, new StreamLimits(2, 2), this::serve);
  }

  private void serve(Stream stream) {
    if (isSibling.test(stream.connection().remotePeer())) {
      Requests.answer(stream, host.loop(), REQUEST, budget, _ -> ownPosition());
    } else {
      stream.reset();
    }
  }

  private Future<Buffer> ownPosition() {
    EventQuery query = new EventQuery.OlderPosition(Limits.LIVE_EDGE_MS);
    return bus.<EventQuery.Position>request(addresses.events(), query)
        .map(Message::body)
        .map(own ->
            Buffer.buffer(own.cursor() == null ? "" : own.cursor() + " " + own.timestampMs()));
  }

  /// Requests a sibling's arrival log position before a sync session. Never fails.
  ///
  /// @return a callback for the time up to which that session has fetched all records
  Future<LongConsumer> beforeSession(PeerId peer) {
    if (!isSibling.test(peer)) {
      return Future.succeededFuture(NOTHING);
    }
    return Requests.request(host, peer, PROTOCOL, Buffer.buffer(), REQUEST)
        .map(answer -> confirmation(peer, ANSWER.matcher(answer.toString())))
        .otherwise(NOTHING);
  }

  private LongConsumer confirmation(PeerId peer, Matcher answer) {
    if (!answer.matches()) {
      return NOTHING;
    }
    return edgeMs -> {
      if (Long.parseLong(answer.group(2)) < edgeMs) {
        bus.send(addresses.events(), new EventQuery.Confirm(peer.toString(), answer.group(1)));
      }
    };
  }
}
