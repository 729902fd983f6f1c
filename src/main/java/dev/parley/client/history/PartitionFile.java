package dev.parley.client.history;

import dev.parley.client.history.MessageBatch.Summary;
import dev.parley.protocol.Hash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The messages of one {@link Partition}. A change is in the file of its target, so one file tells
 * what has become of a message, and one replacement erases it. Writers must hold the lock.
 */
final class PartitionFile {

  private final SealedLog log;

  /** How many batches the last read has found. */
  private int batches;

  PartitionFile(SealedLog log) {
    this.log = log;
  }

  List<Kept> read(Predicate<Summary> wanted) {
    batches = 0;
    List<Kept> found = new ArrayList<>();
    log.read(
            summaries -> {
              batches++;
              return MessageBatch.matches(summaries, wanted);
            })
        .forEach(batch -> found.addAll(MessageBatch.decode(batch, wanted)));
    return found;
  }

  /** The messages of a chat that are not changes, also the erased ones. */
  List<Kept> messages(Hash chat) {
    return read(summary -> !summary.isChange() && summary.chat().equals(chat));
  }

  /** The changes of these messages, and those of them that are erased. */
  List<Kept> about(Hash chat, Set<Hash> ids) {
    if (ids.isEmpty()) {
      return List.of();
    }
    Set<Long> prefixes = prefixes(ids);
    return read(summary -> summary.refersTo(prefixes) && summary.chat().equals(chat));
  }

  /** The {@link #messages} of a chat and the changes of some of them, in one pass. */
  List<Kept> messagesAndChanges(Hash chat, Set<Hash> targets) {
    Set<Long> prefixes = prefixes(targets);
    return read(
        summary ->
            (!summary.isChange() || summary.refersTo(prefixes)) && summary.chat().equals(chat));
  }

  /** Those of the messages that a delete names, whoever wrote it. */
  List<Hash> targetsOfDeletes(Set<Hash> ids) {
    Set<Long> prefixes = prefixes(ids);
    return read(summary -> summary.refersTo(prefixes)).stream()
        .filter(Kept::isDelete)
        .flatMap(delete -> delete.targets().stream())
        .filter(ids::contains)
        .toList();
  }

  private static Set<Long> prefixes(Set<Hash> ids) {
    Set<Long> prefixes = new HashSet<>();
    ids.forEach(id -> prefixes.add(MessageBatch.prefix(id)));
    return prefixes;
  }

  ChangeIndex changes(Hash chat, Set<Hash> ids) {
    ChangeIndex index = new ChangeIndex();
    about(chat, ids).stream().filter(Kept::isChange).forEach(index::add);
    return index;
  }

  boolean isEmpty() {
    return log.bytes() == 0;
  }

  /** Adds messages, after a read. */
  void add(Collection<Kept> added) throws IOException {
    if (MessageBatch.needsCompaction(batches, log.bytes())) {
      rewrite(added);
    } else if (!added.isEmpty()) {
      log.append(MessageBatch.encode(List.copyOf(added)));
    }
  }

  /**
   * Writes the file anew, without the edits and reactions that are replaced or whose target is
   * erased.
   *
   * @param added replace those with the same id
   */
  void rewrite(Collection<Kept> added) throws IOException {
    Map<Hash, Kept> all = new LinkedHashMap<>();
    read(summary -> true).forEach(kept -> all.put(kept.id(), kept));
    added.forEach(kept -> all.put(kept.id(), kept));
    List<Kept> staying = new ArrayList<>();
    ChangeIndex latest = new ChangeIndex();
    for (Kept kept : all.values()) {
      if (!kept.isChange() || kept.isDelete()) {
        staying.add(kept);
      } else if (all.getOrDefault(kept.targets().get(0), kept).erased() == null) {
        latest.add(kept);
      }
    }
    staying.addAll(latest.all());
    log.replace(MessageBatch.encode(staying));
  }

  /** Removes some messages of a chat, with their edits and reactions. */
  void remove(Hash chat, Predicate<Kept> unwanted) throws IOException {
    Set<Hash> ids = new HashSet<>();
    read(summary -> summary.chat().equals(chat)).stream()
        .filter(unwanted)
        .forEach(kept -> ids.add(kept.id()));
    if (!ids.isEmpty()) {
      List<Kept> staying = read(summary -> true);
      staying.removeIf(
          kept -> ids.contains(kept.id()) || kept.isChange() && ids.containsAll(kept.targets()));
      log.replace(MessageBatch.encode(staying));
    }
  }

  void remove(Hash chat) throws IOException {
    if (!read(summary -> summary.chat().equals(chat)).isEmpty()) {
      log.replace(MessageBatch.encode(read(summary -> !summary.chat().equals(chat))));
    }
  }
}
