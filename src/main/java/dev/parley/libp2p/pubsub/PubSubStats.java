package dev.parley.libp2p.pubsub;

/// Counters since the start and current sizes of pubsub, for operators.
///
/// @param peers how many peers speak pubsub with this host
/// @param topics how many topics are joined
/// @param meshLinks mesh links over all topics
/// @param published messages of this host
/// @param delivered valid messages of others, without duplicates
/// @param duplicates duplicates received
/// @param rejected invalid messages
/// @param ignored messages that were not forwarded, without a penalty
/// @param throttled messages dropped because too many waited for validation, and partially received
///   RPCs dropped for lack of memory
/// @param forwarded copies of others' messages queued for peers
/// @param droppedOutbound copies dropped because a peer read too slowly
/// @param malformed RPCs that could not be read
/// @param refused RPCs, or parts of RPCs, beyond a limit or from peers below the threshold
/// @param unknownTopics subscriptions and messages for topics that this host has not joined
/// @param brokenPromises messages that were announced (IHAVE) but not delivered on request
/// @param reconnects connections replaced because a mesh peer did not answer any more
/// @param pendingValidations pending validations
/// @param seenIds how many ids are remembered
/// @param cachedMessages messages in the cache
/// @param cachedBytes bytes in the cache
/// @param queuedBytes bytes queued for slow peers
public record PubSubStats(
    int peers,
    int topics,
    int meshLinks,
    long published,
    long delivered,
    long duplicates,
    long rejected,
    long ignored,
    long throttled,
    long forwarded,
    long droppedOutbound,
    long malformed,
    long refused,
    long unknownTopics,
    long brokenPromises,
    long reconnects,
    int pendingValidations,
    int seenIds,
    int cachedMessages,
    long cachedBytes,
    long queuedBytes) {}
