package dev.parley.libp2p.gossipsub;

/// The counters behind [dev.parley.libp2p.pubsub.PubSubStats].
final class PubSubCounters {
  long published;
  long delivered;
  long duplicates;
  long rejected;
  long ignored;
  long throttled;
  long forwarded;
  long dropped;
  long malformed;
  long refused;
  long unknownTopics;
  long brokenPromises;
  long reconnects;
}
