package dev.parley.libp2p.pubsub;

import dev.parley.libp2p.keys.PeerId;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// A pubsub topic that this host has joined. Confined to the host's event loop, on which its
/// handlers also run.
public interface Topic {

  String name();

  /// Publishes a message to the peers of the topic.
  ///
  /// @return the number of recipients, which may be 0; fails if the message is too long or was
  ///   published already, or if the topic was left
  Future<Integer> publish(Buffer data);

  /// Sets the handler of valid messages from others.
  Topic handler(Handler<PubSubMessage> handler);

  /// Sets the validator: it decides which messages of others are delivered and forwarded. A failed
  /// future counts as [Validation#IGNORE]. The number of pending validations is limited;
  /// backpressure stops peers that send more.
  Topic validator(Function<PubSubMessage, Future<Validation>> validator);

  /// Lets a validator name the peers that the publisher has sent a message to directly. Of those in
  /// the mesh, two are forwarded the message, and the rest get an IHAVE at the next heartbeat.
  void alreadySent(PubSubMessage message, Predicate<PeerId> to);

  /// The known subscribers.
  List<PeerId> peers();

  List<PeerId> meshPeers();

  /// Leaves the topic; nothing is delivered afterwards.
  void leave();
}
