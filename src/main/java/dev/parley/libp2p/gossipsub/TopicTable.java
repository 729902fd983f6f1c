package dev.parley.libp2p.gossipsub;

import dev.parley.base.SipHash;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The joined topics. They are found by the bytes of their names, so names in RPCs are never
/// copied.
final class TopicTable {

  private final SipHash hash;
  private final Map<String, JoinedTopic> byName = new LinkedHashMap<>();
  private final Map<Long, JoinedTopic> byHash = new HashMap<>();

  TopicTable(SipHash hash) {
    this.hash = hash;
  }

  void add(JoinedTopic topic) {
    byName.put(topic.name(), topic);
    byHash.put(topic.hash(), topic);
  }

  void remove(JoinedTopic topic) {
    byName.remove(topic.name());
    byHash.remove(topic.hash());
  }

  boolean contains(String name) {
    return byName.containsKey(name);
  }

  long hash(byte[] source, int from, int length) {
    return hash.hash(source, from, length);
  }

  @Nullable JoinedTopic find(byte[] source, int from, int length) {
    return find(hash(source, from, length), source, from, length);
  }

  @Nullable JoinedTopic find(long nameHash, byte[] source, int from, int length) {
    JoinedTopic topic = byHash.get(nameHash);
    if (topic == null) {
      return null;
    }
    byte[] name = topic.nameBytes();
    return Arrays.equals(name, 0, name.length, source, from, from + length) ? topic : null;
  }

  /// Returns the topics in the order in which they were joined.
  Collection<JoinedTopic> all() {
    return byName.values();
  }
}
