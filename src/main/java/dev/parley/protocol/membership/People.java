package dev.parley.protocol.membership;

import dev.parley.protocol.Address;
import dev.parley.protocol.Limits;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Maps keys to people. Keys belong to one person if their chains of next keys end at the same key,
/// the person's current key.
///
/// @param successors the next key of each retired key that has one
public record People(Map<Address, Address> successors) {

  public static final People NONE = new People(Map.of());

  public People {
    successors = Map.copyOf(successors);
  }

  public Address currentKey(Address key) {
    List<Address> chain = chain(key);
    return chain.getLast();
  }

  public boolean isSamePerson(Address one, Address other) {
    return currentKey(one).equals(currentKey(other));
  }

  /// Returns the number of successions between a key and its current key.
  public int stepsToCurrentKey(Address key) {
    return chain(key).size() - 1;
  }

  /// Returns the keys that have a successor, grouped by their current key.
  public Map<Address, List<Address>> earlierKeys() {
    return successors.keySet().stream().collect(Collectors.groupingBy(this::currentKey));
  }

  /// Returns a key followed by its successors.
  public List<Address> chain(Address key) {
    if (!successors.containsKey(key)) {
      return List.of(key);
    }
    Set<Address> chain = new LinkedHashSet<>();
    Address next = key;
    while (next != null && chain.size() <= Limits.KEY_CHANGES && chain.add(next)) {
      next = successors.get(next);
    }
    return List.copyOf(chain);
  }
}
