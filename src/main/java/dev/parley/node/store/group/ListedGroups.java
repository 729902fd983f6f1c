package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.ListedGroup;
import dev.parley.node.bus.ListedGroup.Task;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.inbox.InboxChats;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Handles the queries about listed groups. A node is a member of the groups that it has created,
/// so its inbox is their index. Blocks on disk I/O.
public final class ListedGroups {

  /// The maximum number of tasks in one response.
  private static final int MAX_TASKS = 200;

  /// The maximum number of strangers to remove from one group per pass, so that a flood cannot
  /// starve other tasks.
  private static final int STRANGERS_AT_ONCE = 20;

  /// A key's roster status, with all keys of the same user.
  private record Person(RosterStatus rosterStatus, List<Address> keys) {}

  private final Database database;
  private final GroupRows rows;
  private final RosterRows roster;
  private final Predicate<Hash> isPurged;

  public ListedGroups(Database database, Predicate<Hash> isPurged) {
    this.database = database;
    this.rows = new GroupRows(database);
    this.roster = new RosterRows(database);
    this.isPurged = isPurged;
  }

  public ListedGroup.Page page(Query.ListedGroups asked) {
    List<Hash> ids =
        groupsOfNodes()
            .filter(id -> asked.after() == null || id.compareTo(asked.after()) > 0)
            .distinct()
            .sorted()
            .limit(asked.limit())
            .toList();
    return new ListedGroup.Page(
        describe(ids, asked.reader()), ids.size() == asked.limit() ? ids.getLast() : null);
  }

  public ListedGroup.Page one(Query.ListedGroupOf asked) {
    return new ListedGroup.Page(describe(List.of(asked.chat()), asked.reader()), null);
  }

  /// Returns the key of each listed group's open link, which signs the joins of that group.
  public Stream<Address> linkKeys() {
    return groupsOfNodes()
        .map(this::rulesOf)
        .filter(Objects::nonNull)
        .flatMap(rules -> rules.linkKey().stream())
        .distinct();
  }

  private Stream<Hash> groupsOfNodes() {
    return roster.currentAndFormerNodes().flatMap(node -> groupsOf(node).stream());
  }

  private List<Hash> groupsOf(Address node) {
    return new InboxChats(database).acceptedGroups(node, InboxChats.MAX_GROUPS);
  }

  private @Nullable ListedRules rulesOf(Hash chat) {
    return isPurged.test(chat) ? null : ListedRules.of(rows, roster, chat);
  }

  private List<ListedGroup> describe(List<Hash> ids, Address reader) {
    List<Address> keys = ListedRules.keysOf(roster, reader);
    List<Hash> forEveryone = roster.groupsForEveryone();
    List<ListedGroup> found = new ArrayList<>();
    for (Hash id : ids) {
      ListedRules rules = rulesOf(id);
      if (rules != null) {
        found.add(rules.describe(keys, forEveryone.contains(id)));
      }
    }
    return found;
  }

  /// Returns the maintenance tasks of a node's listed groups. A node outside the roster has none,
  /// since it cannot know the members.
  public ListedGroup.Maintenance maintenance(Query.MaintenanceOf asked) {
    List<Task> tasks = new ArrayList<>();
    Set<Hash> later = new LinkedHashSet<>();
    if (!roster.isNode(asked.node())) {
      return new ListedGroup.Maintenance(tasks, List.of());
    }
    Map<Address, Person> people = new HashMap<>();
    for (Hash chat : asked.chats() == null ? groupsOf(asked.node()) : asked.chats()) {
      ListedRules rules = rulesOf(chat);
      if (rules == null || !rules.node().equals(asked.node())) {
        continue;
      }
      boolean isComplete =
          !awaitsReplay(chat)
              && !awaitsReplay(requireNonNull(roster.id()))
              && addTasks(chat, rules, people, tasks);
      if (!isComplete) {
        later.add(chat);
      }
    }
    return new ListedGroup.Maintenance(tasks, List.copyOf(later));
  }

  private boolean awaitsReplay(Hash chat) {
    return database.get(Column.REPLAYS, chat.view()) != null;
  }

  /// Collects a listed group's maintenance tasks. Returns false if the group must be checked again
  /// shortly.
  private boolean addTasks(
      Hash chat, ListedRules rules, Map<Address, Person> people, List<Task> tasks) {
    Optional.ofNullable(rules.groupTask()).ifPresent(tasks::add);
    rules.unbanTasks().limit(MAX_TASKS).forEach(tasks::add);
    int strangers = 0;
    for (Iterator<Map.Entry<Address, MemberRow>> all = rows.userRows(chat).iterator();
        all.hasNext(); ) {
      if (tasks.size() >= MAX_TASKS) {
        return false;
      }
      Map.Entry<Address, MemberRow> user = all.next();
      MemberRow member = user.getValue();
      if (!member.isMember() || user.getKey().equals(rules.node())) {
        continue;
      }
      Person person =
          people.computeIfAbsent(
              user.getKey(),
              key -> new Person(roster.statusOf(key), ListedRules.keysOf(roster, key)));
      Task task = rules.taskFor(member, person.rosterStatus(), person.keys());
      if (task != null
          && (task.action() != ListedGroup.Action.REMOVE_STRANGER
              || strangers++ < STRANGERS_AT_ONCE)) {
        tasks.add(task);
      }
    }
    return true;
  }
}
