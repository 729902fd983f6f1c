package dev.parley.libp2p.kad;

/// Counters of a Kademlia node since its start.
///
/// @param lookups started lookups
/// @param queries sent requests
/// @param failedQueries failed requests
/// @param answers answered requests
/// @param refusedRequests requests and streams refused by the rate limit or as malformed
/// @param sentBytes bytes of messages sent
/// @param receivedBytes bytes of messages received
/// @param ignoredPeers ignored peers in responses: too many, without usable addresses, or this node
///   itself
/// @param refusedPeers peers kept out of the table by the subnet limits
public record KademliaStats(
    long lookups,
    long queries,
    long failedQueries,
    long answers,
    long refusedRequests,
    long sentBytes,
    long receivedBytes,
    long ignoredPeers,
    long refusedPeers) {}
