package dev.parley.libp2p.pubsub;

import dev.parley.libp2p.keys.PeerId;

/// The GossipSub score of a peer and its parts, for operators.
///
/// @param score the sum of the rest
/// @param topics P1 to P4 of all topics, capped
/// @param application P5: the score from the application
/// @param colocation P6: the penalty for sharing an IP address with many others
/// @param behaviour P7: the penalty for broken promises and rules
/// @param slowness the penalty for reading too slowly
/// @param silentMillis how long the peer has left requests for messages unanswered; 0 if it
///   responds
/// @param connected whether the peer is connected now; the scores of others are kept for a while
public record PeerScore(
    PeerId peer,
    double score,
    double topics,
    double application,
    double colocation,
    double behaviour,
    double slowness,
    long silentMillis,
    boolean connected) {}
