package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.pubsub.PubSubMessage;
import java.util.List;
import java.util.function.Function;

/// Options of a GossipSub router.
///
/// @param signing whether messages are signed
/// @param messageId computes the message id, by which duplicates are found; it must be the same in
///   the whole network
/// @param direct direct peers: they exchange all messages outside of the mesh, whatever their score
public record GossipOptions(
    SigningPolicy signing,
    Function<PubSubMessage, byte[]> messageId,
    List<PeerId> direct,
    MeshOptions mesh,
    GossipLimits limits,
    ScoreOptions scores) {

  /// Signed messages with publisher and sequence number as id: the default of the specification.
  public static final GossipOptions DEFAULT =
      new GossipOptions(
          SigningPolicy.STRICT_SIGN,
          MessageIds::publisherAndSequence,
          List.of(),
          MeshOptions.DEFAULT,
          GossipLimits.DEFAULT,
          ScoreOptions.DEFAULT);

  /// Anonymous messages (StrictNoSign) with the hash of their data as id.
  public static final GossipOptions ANONYMOUS =
      DEFAULT.withSigning(SigningPolicy.STRICT_NO_SIGN).withMessageId(MessageIds::sha256OfData);

  public GossipOptions {
    direct = List.copyOf(direct);
  }

  public GossipOptions withSigning(SigningPolicy signing) {
    return new GossipOptions(signing, messageId, direct, mesh, limits, scores);
  }

  public GossipOptions withMessageId(Function<PubSubMessage, byte[]> messageId) {
    return new GossipOptions(signing, messageId, direct, mesh, limits, scores);
  }

  public GossipOptions withScores(ScoreOptions scores) {
    return new GossipOptions(signing, messageId, direct, mesh, limits, scores);
  }
}
