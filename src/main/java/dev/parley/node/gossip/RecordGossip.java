package dev.parley.node.gossip;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.libp2p.gossipsub.GossipSub;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.pubsub.PubSub;
import dev.parley.libp2p.pubsub.PubSubMessage;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.libp2p.pubsub.TopicOptions;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// Publishes the records of this node to the mesh and receives those of other nodes. Confined to
/// the libp2p event loop.
public final class RecordGossip {

  /// The topic of records and queries.
  public static final String COMMANDS = "p2p-mes/commands";

  /// The topic of the records of files.
  public static final String FILES = "p2p-mes/files";

  /// The topic of responses to queries.
  public static final String RESPONSES = "p2p-mes/responses";

  private static final TopicOptions TOPIC =
      TopicOptions.DEFAULT.withMaxMessageSize(GossipCodec.MAX_BYTES);

  private final PubSub pubsub;

  /// The topics of records, by name.
  private final Map<String, Topic> topics = new LinkedHashMap<>();

  private final Topic responses;
  private final GossipPublisher publisher;
  private final MeshQueries queries;
  private final GossipCounters counters;
  private final SignalGossip signals;

  /// Starts GossipSub and joins the topics. Must be called before the host listens.
  ///
  /// @param syncScore a peer's penalty for forged records in sync, which adds to its gossip score
  public RecordGossip(
      Host host,
      RecordVerifier verifier,
      GossipOptions options,
      ToDoubleFunction<PeerId> syncScore) {
    Loop loop = host.loop();
    pubsub =
        GossipSub.start(
            host,
            options
                .withMessageId(RecordGossip::messageId)
                .withScores(options.scores().withApplication(syncScore)));
    for (Domain domain : Domain.values()) {
      topics.computeIfAbsent(DomainGossip.of(domain).topic(), name -> pubsub.join(name, TOPIC));
    }
    Topic commands = topics.get(COMMANDS);
    responses = pubsub.join(RESPONSES, TOPIC);
    counters = new GossipCounters(loop);
    publisher = new GossipPublisher(loop, topics, counters);
    queries = new MeshQueries(loop, commands, responses, verifier);
    PeerAudiences audiences = new PeerAudiences(host, commands);
    RecordValidator validator =
        new RecordValidator(
            verifier,
            queries,
            counters,
            message ->
                requireNonNull(topics.get(message.topic()))
                    .alreadySent(message, audiences.of(message.receivedFrom())));
    topics.values().forEach(topic -> topic.validator(validator::command));
    responses.validator(validator::response);
    signals = new SignalGossip(loop, pubsub, verifier);
  }

  /// The id by which pubsub recognises duplicates: a hash of the data.
  public static byte[] messageId(PubSubMessage message) {
    return Blake3.hash(message.data().getBytes());
  }

  /// Publishes committed records. They must be from clients of this node, not from its peers.
  public void committed(List<SignedRecord> records) {
    publisher.committed(records);
  }

  /// Asks the mesh for records and stores those that arrive.
  public Future<Outcomes> ask(Domain domain, List<Hash> keys) {
    return queries.ask(domain, keys);
  }

  SignalGossip signals() {
    return signals;
  }

  public PubSub pubsub() {
    return pubsub;
  }

  /// The names of the topics of records in whose mesh a peer is.
  public List<String> meshesWith(PeerId peer) {
    return Stream.concat(topics.values().stream(), Stream.of(responses))
        .filter(topic -> topic.meshPeers().contains(peer))
        .map(Topic::name)
        .toList();
  }

  public NetworkState.Gossip state() {
    return counters.state(pubsub.stats().reconnects(), signals.state());
  }

  /// Leaves the topics.
  public Future<Void> close() {
    return pubsub.close();
  }
}
