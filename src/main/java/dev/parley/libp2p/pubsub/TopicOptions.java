package dev.parley.libp2p.pubsub;

/// Options of a joined topic.
///
/// @param subscribe whether to receive its messages; if false, the host only publishes
/// @param maxMessageSize the most bytes of data in a message; a peer that sends more is penalised
/// @param scoring the score parameters of this topic
public record TopicOptions(boolean subscribe, int maxMessageSize, TopicScoring scoring) {

  /// The payload size that most peers accept: a 64 KiB RPC, minus room for the other fields.
  private static final int COMMONLY_ACCEPTED = 65_000;

  public static final TopicOptions DEFAULT =
      new TopicOptions(true, COMMONLY_ACCEPTED, TopicScoring.DEFAULT);

  public TopicOptions {
    if (maxMessageSize < 1) {
      throw new IllegalArgumentException("a message has at least one byte");
    }
  }

  public TopicOptions withMaxMessageSize(int maxMessageSize) {
    return new TopicOptions(subscribe, maxMessageSize, scoring);
  }
}
