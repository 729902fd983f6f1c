package dev.parley.libp2p.gossipsub;

import java.util.List;
import java.util.stream.Stream;

/// The versions of the pubsub protocol, the newest first.
enum Protocol {
  MESHSUB_1_2("/meshsub/1.2.0"),
  MESHSUB_1_1("/meshsub/1.1.0"),
  MESHSUB_1_0("/meshsub/1.0.0"),
  FLOODSUB("/floodsub/1.0.0");

  static final List<String> IDS = Stream.of(values()).map(Protocol::id).toList();

  private final String id;

  Protocol(String id) {
    this.id = id;
  }

  String id() {
    return id;
  }

  static Protocol of(String id) {
    return values()[IDS.indexOf(id)];
  }

  boolean hasMesh() {
    return this != FLOODSUB;
  }

  /// Whether PRUNE has a backoff and peer exchange.
  boolean hasBackoff() {
    return compareTo(MESHSUB_1_1) <= 0;
  }

  boolean hasIdontwant() {
    return this == MESHSUB_1_2;
  }
}
