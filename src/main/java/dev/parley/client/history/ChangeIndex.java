package dev.parley.client.history;

import dev.parley.client.Content;
import dev.parley.client.conversation.Posted;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Reactions, edits and deletes by their target. It keeps only an author's latest change of each
 * kind, so repeating a change takes no more room. Not thread-safe.
 */
public final class ChangeIndex {

  /** About what a change takes in memory, without its text and control. */
  private static final int OVERHEAD_BYTES = 700;

  private final Map<Hash, Map<Slot, Kept>> byTarget = new LinkedHashMap<>();
  private long bytes;

  /** The changes of one target that replace each other. One that may not count replaces none. */
  private record Slot(
      Address author, Content.Type type, boolean isEncrypted, boolean isEmpty, boolean erases) {

    static Slot of(Posted change) {
      Content content = change.content();
      boolean isEdit = content instanceof Content.Edit;
      return new Slot(
          change.author(),
          content.type(),
          change.isEncrypted(),
          isEdit && content.text().isEmpty(),
          change.erases());
    }

    // Not generated: a short command would spend 20 ms on linking the generated methods.
    @Override
    public boolean equals(Object other) {
      return other instanceof Slot that
          && author.equals(that.author)
          && type == that.type
          && isEncrypted == that.isEncrypted
          && isEmpty == that.isEmpty
          && erases == that.erases;
    }

    @Override
    public int hashCode() {
      return 31 * author.hashCode() + type.ordinal();
    }
  }

  /** Of the changes of one target, those that no other one replaces. */
  public static List<Posted> latest(Collection<Posted> some, Collection<Posted> more) {
    Map<Slot, Posted> latest = new LinkedHashMap<>();
    BinaryOperator<Posted> later = BinaryOperator.maxBy(Posted.BY_SIGNED_TIME);
    some.forEach(change -> latest.merge(Slot.of(change), change, later));
    more.forEach(change -> latest.merge(Slot.of(change), change, later));
    return List.copyOf(latest.values());
  }

  /** Adds a change for all its targets. */
  public void add(Kept change) {
    change.targets().forEach(target -> add(target, change));
  }

  /** Returns false if the change is known, or if a later one replaces it. */
  boolean add(Hash target, Kept change) {
    Map<Slot, Kept> slots = byTarget.computeIfAbsent(target, id -> new HashMap<>(2));
    Slot slot = Slot.of(change.posted());
    Kept old = slots.get(slot);
    if (old != null && Posted.BY_SIGNED_TIME.compare(old.posted(), change.posted()) >= 0) {
      return false;
    }
    slots.put(slot, change);
    bytes += bytes(change) - (old == null ? 0 : bytes(old));
    return true;
  }

  private static long bytes(Kept change) {
    Message message = change.read().message();
    return OVERHEAD_BYTES
        + (change.isDelete() ? 0 : 3L * message.textUtf8().length + message.control().length());
  }

  /** Removes the changes of a target, and returns them. */
  public Collection<Kept> remove(Hash target) {
    Collection<Kept> changes = of(target);
    byTarget.remove(target);
    changes.forEach(change -> bytes -= bytes(change));
    return changes;
  }

  public Collection<Kept> of(Hash target) {
    return byTarget.getOrDefault(target, Map.of()).values();
  }

  /** The changes of a target as the rules see them. */
  public List<Posted> posted(Hash target) {
    Collection<Kept> changes = of(target);
    return changes.isEmpty() ? List.of() : changes.stream().map(Kept::posted).toList();
  }

  /** All changes, each one once. */
  public List<Kept> all() {
    return byTarget.values().stream().flatMap(slots -> slots.values().stream()).distinct().toList();
  }

  Set<Hash> targets() {
    return byTarget.keySet();
  }

  /** About how much memory the changes take. */
  public long bytes() {
    return bytes;
  }

  /** Drops all changes of the authors who take the most room, so that a flood evicts no others. */
  public void shrinkTo(long maxBytes) {
    Map<Address, Long> byAuthor = new HashMap<>();
    byTarget
        .values()
        .forEach(
            slots ->
                slots.forEach((slot, one) -> byAuthor.merge(slot.author, bytes(one), Long::sum)));
    List<Address> largestFirst = new ArrayList<>(byAuthor.keySet());
    largestFirst.sort(Comparator.<Address, Long>comparing(byAuthor::get).reversed());
    Set<Address> dropped = new HashSet<>();
    for (Iterator<Address> next = largestFirst.iterator(); bytes > maxBytes; ) {
      Address author = next.next();
      dropped.add(author);
      bytes -= byAuthor.get(author);
    }
    byTarget
        .values()
        .forEach(slots -> slots.keySet().removeIf(slot -> dropped.contains(slot.author)));
    byTarget.values().removeIf(Map::isEmpty);
  }
}
