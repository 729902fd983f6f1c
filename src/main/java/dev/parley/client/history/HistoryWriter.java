package dev.parley.client.history;

import dev.parley.client.Content;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.client.history.Deadlines.Place;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Adds messages of one chat to the files, and erases what the rules say. The caller holds the lock.
 *
 * <p>An edit or a reaction is stored only beside its target, so no words of a message that the
 * device does not have can stay behind. A delete is always stored, since its target may come later.
 */
final class HistoryWriter {

  private final HistoryFiles files;
  private final Deadlines deadlines;
  private final StoredChats chats;
  private final Hash chat;
  private final int shard;
  private final ChatFacts facts;
  private final long nowMs;

  /**
   * @param facts without a group, no delete of an admin counts
   */
  HistoryWriter(
      HistoryFiles files,
      Deadlines deadlines,
      StoredChats chats,
      Hash chat,
      ChatFacts facts,
      long nowMs) {
    this.files = files;
    this.deadlines = deadlines;
    this.chats = chats;
    this.chat = chat;
    this.shard = files.shard(chat);
    this.facts = facts;
    this.nowMs = nowMs;
  }

  void add(List<Kept> messages) throws IOException {
    ChangeIndex unplaced = new ChangeIndex();
    Map<Partition, List<Kept>> parts = new LinkedHashMap<>();
    for (Kept kept : messages) {
      if (kept.isChange()) {
        unplaced.add(kept);
      } else {
        parts.computeIfAbsent(partition(kept), part -> new ArrayList<>()).add(kept);
      }
    }
    for (Map.Entry<Partition, List<Kept>> part : parts.entrySet()) {
      add(part.getKey(), part.getValue(), unplaced);
    }
    for (Partition part :
        unplaced.targets().isEmpty() ? List.<Partition>of() : files.partitions(chat)) {
      if (!unplaced.targets().isEmpty() && !parts.containsKey(part)) {
        add(part, List.of(), unplaced);
      }
    }
    removePreviews(unplaced.all());
    addEarlyDeletes(unplaced);
  }

  /** An archive can say that a stored message was erased. */
  private static boolean isNew(Kept added, Kept stored) {
    return stored == null || added.erased() != null && stored.erased() == null;
  }

  private Partition partition(Kept kept) {
    return Partition.of(kept.read().message().hlc(), shard);
  }

  /** Adds messages to their file, with those of the unplaced changes whose target is there. */
  private void add(Partition part, List<Kept> messages, ChangeIndex unplaced) throws IOException {
    PartitionFile file = files.file(part);
    Map<Hash, Kept> stored = new HashMap<>();
    ChangeIndex changes = new ChangeIndex();
    Set<Hash> targets = new HashSet<>(unplaced.targets());
    messages.forEach(kept -> targets.add(kept.id()));
    for (Kept kept : file.messagesAndChanges(chat, targets)) {
      if (kept.isChange()) {
        changes.add(kept);
      } else {
        stored.put(kept.id(), kept);
      }
    }
    Map<Hash, Kept> added = new LinkedHashMap<>();
    messages.stream()
        .filter(kept -> isNew(kept, stored.get(kept.id())))
        .forEach(kept -> added.put(kept.id(), kept));
    Map<Hash, Kept> touched = new LinkedHashMap<>(added);
    unplaced.targets().stream()
        .filter(stored::containsKey)
        .forEach(id -> touched.putIfAbsent(id, stored.get(id)));

    deletesElsewhere(part, added).forEach(unplaced::add);
    Due due = new Due();
    boolean mustRewrite = added.keySet().stream().anyMatch(stored::containsKey);
    for (Kept message : touched.values()) {
      List<Kept> fresh =
          unplaced.of(message.id()).stream()
              .filter(change -> changes.add(message.id(), change))
              .toList();
      unplaced.targets().remove(message.id());
      Kept erased = erased(message, changes, due);
      if (erased != null) {
        added.put(erased.id(), erased);
        mustRewrite |= stored.containsKey(erased.id());
      }
      boolean isGone = erased != null || message.erased() != null;
      fresh.stream()
          .filter(change -> !isGone || change.isDelete())
          .forEach(change -> added.put(change.id(), change));
    }

    // In this order, a crash leaves nothing behind that is not erased later.
    deadlines.add(new Place(chat, part.period(), false), due.timer);
    deadlines.add(new Place(chat, part.period(), true), due.admin);
    removePreviews(added.values());
    if (file.isEmpty()) {
      files.makeRoom();
    }
    if (mustRewrite) {
      file.rewrite(added.values());
    } else {
      file.add(added.values());
    }
  }

  /**
   * The deletes that arrived before these messages. A stamp may be a little before its target's.
   */
  private List<Kept> deletesElsewhere(Partition own, Map<Hash, Kept> added) {
    if (added.isEmpty()) {
      return List.of();
    }
    long oldest =
        added.values().stream().mapToLong(kept -> kept.read().message().hlc()).min().orElseThrow();
    int first = Partition.periodOf(Hlc.physicalMs(oldest) - Hlc.DAY_MS);
    return files.partitions(chat).stream()
        .filter(part -> part.period() >= first && !part.equals(own))
        .flatMap(part -> files.file(part).about(chat, added.keySet()).stream())
        .filter(Kept::isDelete)
        .toList();
  }

  private void addEarlyDeletes(ChangeIndex unplaced) throws IOException {
    Map<Partition, List<Kept>> parts =
        unplaced.all().stream()
            .filter(Kept::isDelete)
            .collect(Collectors.groupingBy(this::partition));
    for (Map.Entry<Partition, List<Kept>> part : parts.entrySet()) {
      PartitionFile file = files.file(part.getKey());
      Set<Hash> known = new HashSet<>();
      file.about(chat, unplaced.targets()).forEach(kept -> known.add(kept.id()));
      file.add(part.getValue().stream().filter(delete -> known.add(delete.id())).toList());
    }
  }

  private void removePreviews(Collection<Kept> changes) {
    Set<Hash> ids = new HashSet<>();
    changes.stream()
        .filter(kept -> kept.isChange() && !(kept.posted().content() instanceof Content.Reaction))
        .forEach(change -> ids.addAll(change.targets()));
    changes.stream().filter(kept -> kept.erased() != null).forEach(kept -> ids.add(kept.id()));
    if (!ids.isEmpty()) {
      chats.removePreviews(ids);
    }
  }

  /** Erases what is due in a place, and sets its next deadline. */
  void eraseDue(Place place) throws IOException {
    PartitionFile file = files.file(new Partition(place.period(), shard));
    List<Kept> all = file.read(summary -> summary.chat().equals(chat));
    ChangeIndex deletes = new ChangeIndex();
    all.stream().filter(Kept::isDelete).forEach(deletes::add);
    Due due = new Due();
    List<Kept> erased =
        all.stream().map(kept -> erased(kept, deletes, due)).filter(Objects::nonNull).toList();
    if (!erased.isEmpty()) {
      file.rewrite(erased);
    }
    deadlines.replace(place, place.needsGroup() ? due.admin : due.timer);
  }

  /** The next deadlines of some messages; 0 for none. */
  private static final class Due {
    long timer;
    long admin;

    static long earlier(long one, long other) {
      return one == 0 || other == 0 ? one + other : Math.min(one, other);
    }
  }

  /**
   * What replaces a message that must be erased now. Otherwise null, and its deadlines are noted.
   */
  private Kept erased(Kept message, ChangeIndex changes, Due due) {
    if (message.erased() != null) {
      return null;
    }
    List<Posted> deletes =
        changes.of(message.id()).stream().filter(Kept::isDelete).map(Kept::posted).toList();
    MessageView view = MessageView.of(message.posted(), deletes, facts, nowMs);
    if (view.erased() != null) {
      return message.erase(view.erased());
    }
    due.timer = Due.earlier(due.timer, view.disappearsAt());
    if (message.read().message().kind() != ChatKind.DM) {
      for (Posted delete : deletes) {
        long finalAt = delete.receivedAt() + MessageView.ADMIN_DELAY.toMillis();
        if (facts.group() == null || finalAt > nowMs) {
          due.admin = Due.earlier(due.admin, finalAt);
        }
      }
    }
    return null;
  }
}
