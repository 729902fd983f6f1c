package dev.parley.node.gossip;

import dev.parley.base.MalformedException;
import dev.parley.base.TokenBucket;
import dev.parley.base.TokenBuckets;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.pubsub.PubSub;
import dev.parley.libp2p.pubsub.PubSubMessage;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.libp2p.pubsub.TopicOptions;
import dev.parley.libp2p.pubsub.Validation;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.protocol.codec.CborInput;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.signal.Signal;
import dev.parley.protocol.signal.SignalCodec;
import dev.parley.protocol.signal.SignalGate;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Exchanges typing signals with other nodes. They have a topic of their own, so nodes that do not
/// know them never get one, and records never wait behind them. Confined to the libp2p event loop.
public final class SignalGossip {

  public static final String TOPIC = "p2p-mes/signals";

  /// The rate limit on typing signals, both from each neighbour and from this node.
  static final int MAX_PER_SECOND = 50;

  /// The largest message of the topic; a signal has about 240 bytes.
  private static final int MAX_BYTES = 1_024;

  private static final int REMEMBERED_NEIGHBOURS = 4_096;
  private static final String VARIANT = "Signal";

  private final Loop loop;
  private final RecordVerifier verifier;
  private final Topic topic;
  private final SignalGate gate = new SignalGate();
  private final TokenBucket own;
  private final TokenBuckets<PeerId> neighbours =
      new TokenBuckets<>(MAX_PER_SECOND, MAX_PER_SECOND, REMEMBERED_NEIGHBOURS);
  private Consumer<Signal> handler = _ -> {};
  private long published;
  private long accepted;
  private long ignored;
  private long rejected;

  SignalGossip(Loop loop, PubSub pubsub, RecordVerifier verifier) {
    this.loop = loop;
    this.verifier = verifier;
    own = new TokenBucket(MAX_PER_SECOND, MAX_PER_SECOND, loop.now());
    topic = pubsub.join(TOPIC, TopicOptions.DEFAULT.withMaxMessageSize(MAX_BYTES));
    topic.validator(message -> validate(message).onSuccess(this::count));
  }

  /// Sets the handler for verified typing signals from other nodes.
  void handler(Consumer<Signal> handler) {
    this.handler = handler;
  }

  /// Publishes a client's typing signal, unless that would exceed the neighbours' rate limit.
  void publish(Signal signal) {
    if (gate.tryPass(signal) && own.tryTake(loop.now())) {
      topic.publish(Buffer.buffer(encode(signal))).onSuccess(_ -> published++);
    } else {
      ignored++;
    }
  }

  /// Validates a typing signal. Only forgeries are penalized, since an honest peer may forward late
  /// or excess signals.
  private Future<Validation> validate(PubSubMessage message) {
    if (!neighbours.tryTake(message.receivedFrom(), loop.now())) {
      return Future.succeededFuture(Validation.IGNORE);
    }
    Signal signal;
    try {
      signal = decode(message.data().getBytes());
    } catch (MalformedException _) {
      return Future.succeededFuture(Validation.REJECT);
    }
    if (signal == null || !signal.isFresh(verifier.nowMs()) || !gate.isOpenFor(signal)) {
      return Future.succeededFuture(Validation.IGNORE);
    }
    return verifier
        .isSigned(signal)
        .map(isSigned -> isSigned ? pass(signal) : Validation.REJECT)
        .otherwise(Validation.IGNORE);
  }

  private Validation pass(Signal signal) {
    if (!gate.tryPass(signal)) {
      return Validation.IGNORE;
    }
    handler.accept(signal);
    return Validation.ACCEPT;
  }

  private void count(Validation validation) {
    switch (validation) {
      case ACCEPT -> accepted++;
      case IGNORE -> ignored++;
      case REJECT -> rejected++;
    }
  }

  NetworkState.Signals state() {
    return new NetworkState.Signals(published, accepted, ignored, rejected);
  }

  static byte[] encode(Signal signal) {
    return new CborOutput(320).map(1).key(VARIANT).toArray(List.of(SignalCodec.encode(signal)));
  }

  /// Decodes a signal; returns null for an unknown variant from a newer version.
  private static @Nullable Signal decode(byte[] encoded) {
    try (CborInput in = new CborInput(encoded)) {
      if (in.map() != 1) {
        throw new MalformedException("gossip", "is not a map of one entry");
      }
      if (!in.key().equals(VARIANT)) {
        return null;
      }
      Signal signal = SignalCodec.read(in);
      in.end();
      return signal;
    }
  }
}
