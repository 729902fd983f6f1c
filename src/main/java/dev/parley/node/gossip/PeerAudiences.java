package dev.parley.node.gossip;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The audience of each neighbour: the peers to which it sends its own records directly. This node
/// need not forward those records to them. A neighbour that lies delays only its own records.
final class PeerAudiences {

  static final String PROTOCOL = "/p2p-mes/audience/1.0.0";

  /// The maximum number of peers in an audience response. Unlisted peers are forwarded to as usual.
  static final int MAX_PEERS = 256;

  /// The age at which a neighbour's cached audience is refreshed, when its next record arrives.
  static final long REFRESH_MILLIS = 15_000;

  /// The time to live of a neighbour's cached audience.
  private static final long EXPIRY_MILLIS = 300_000;

  /// How long this node caches its own audience response, so that a request flood is cheap.
  private static final long ANSWER_MILLIS = 1_000;

  private static final RequestOptions REQUEST =
      RequestOptions.DEFAULT.withMaxLength(MAX_PEERS * Long.BYTES).withMaxPending(1);

  private static final Predicate<PeerId> NOBODY = _ -> false;

  /// The cached audience of one neighbour.
  private static final class Audience {
    private long[] sortedIds = {};
    private long refreshAt = Long.MIN_VALUE;
    private long expiresAt = Long.MIN_VALUE;
  }

  private final Host host;
  private final @Nullable Topic topic;
  private final Map<Connection, Audience> known = new HashMap<>();
  @LateInit private Buffer answer;
  private long answerExpiresAt = Long.MIN_VALUE;

  /// Starts serving requests for this node's audience in a topic.
  PeerAudiences(Host host, @Nullable Topic topic) {
    this.host = host;
    this.topic = topic;
    Requests.serve(
        host, PROTOCOL, new StreamLimits(2, 2), REQUEST, _ -> Future.succeededFuture(answer()));
  }

  /// The audience of a neighbour that has just sent its own records, as far as it is known.
  Predicate<PeerId> of(PeerId origin) {
    if (!takesPart(origin)) {
      return NOBODY;
    }
    Connection connection = host.connection(origin);
    if (!known.containsKey(connection)) {
      known.keySet().removeIf(old -> host.connection(old.remotePeer()) != old);
      known.put(connection, new Audience());
    }
    Audience audience = known.get(connection);
    if (now() >= audience.refreshAt) {
      refresh(origin, audience);
    }
    long[] ids = audience.sortedIds;
    return now() < audience.expiresAt
        ? peer -> Arrays.binarySearch(ids, shortId(peer)) >= 0
        : NOBODY;
  }

  private void refresh(PeerId origin, Audience audience) {
    audience.refreshAt = now() + REFRESH_MILLIS;
    Requests.request(host, origin, PROTOCOL, Buffer.buffer(), REQUEST)
        .otherwise(Buffer.buffer())
        .onSuccess(ids -> {
          audience.sortedIds = sorted(ids);
          audience.expiresAt = now() + EXPIRY_MILLIS;
        });
  }

  private static long[] sorted(Buffer answer) {
    long[] ids = new long[answer.length() / Long.BYTES];
    Arrays.setAll(ids, i -> answer.getLong(i * Long.BYTES));
    Arrays.sort(ids);
    return ids;
  }

  /// Encodes this node's audience. It lists only peers that support the audience protocol, since
  /// others may penalize a mesh peer that forwards too little.
  private Buffer answer() {
    if (now() >= answerExpiresAt) {
      answerExpiresAt = now() + ANSWER_MILLIS;
      answer = Buffer.buffer();
      requireNonNull(topic).peers().stream()
          .filter(this::takesPart)
          .limit(MAX_PEERS)
          .forEach(peer -> answer.appendLong(shortId(peer)));
    }
    return answer.copy();
  }

  private boolean takesPart(PeerId peer) {
    Connection connection = host.connection(peer);
    return connection != null && connection.info() != null && connection.info().speaks(PROTOCOL);
  }

  /// The last 8 bytes of a peer id. They are part of its key, or of the key's hash.
  static long shortId(PeerId peer) {
    byte[] id = peer.bytes();
    return ByteBuffer.wrap(id).getLong(id.length - Long.BYTES);
  }

  private long now() {
    return host.loop().now();
  }
}
