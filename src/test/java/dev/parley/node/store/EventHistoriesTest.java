package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.node.bus.Conversation;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.events.Event;
import dev.parley.node.store.events.TestFeed;
import dev.parley.node.store.events.TestStream;
import dev.parley.node.store.rows.Arrival;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.node.store.rows.Visibility;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rocksdb.RocksIterator;

/// Random records come in any order. After each of them, streams are told what the API shows and
/// did not show before; streams that come back are told it later. More seeds:
/// `-Dparley.histories=1000`.
@Tag("slow")
class EventHistoriesTest {

  private static final int RECORDS = 250;

  @TempDir Path directory;

  private TestStore store;
  private TestFeed feed;

  /// The visible messages of each chat.
  private Map<Hash, Set<Hash>> visible = Map.of();

  /// The steps in which a message became visible.
  private final Map<Hash, List<Integer>> appearances = new HashMap<>();

  /// The addressed messages of each step, if they were new.
  private final List<List<Message>> addressed = new ArrayList<>();

  static LongStream seeds() {
    return LongStream.range(0, Integer.getInteger("parley.histories", TestSize.of(4, 8)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void events_match_what_the_api_returns(long seed) {
    List<SignedRecord> records = new ArrayList<>(new History(seed, RECORDS).records);
    Random random = new Random(seed);
    Collections.shuffle(records, random);
    store = new TestStore(directory.resolve("store"));
    feed = new TestFeed(store);
    List<TestStream> live = new ArrayList<>();
    for (int i = 0; i < History.USERS; i++) {
      live.add(feed.open(user(i)));
    }
    List<String> cursors = new ArrayList<>();
    for (int step = 0; step < records.size(); step++) {
      cursors.add(feed.cursorAt(ArrivalLog.last(store.database)));
      live(records.get(step), step, live);
    }
    Set<Hash> repeated = repeated();
    for (int step = 0; step < records.size(); step += 1 + random.nextInt(20)) {
      for (int i = 0; i < History.USERS; i++) {
        resumed(feed.open(user(i), cursors.get(step)), step, repeated);
      }
    }
    store.close();
  }

  private void live(SignedRecord record, int step, List<TestStream> streams) {
    Map<Address, Map<Hash, Role>> before = new HashMap<>();
    streams.forEach(stream -> before.put(stream.user, roles(stream.user)));
    streams.forEach(stream -> stream.events.clear());
    boolean isNew = store.database.get(Column.SEEN_MSG, record.key().view()) == null;
    addressed.add(isNew && isAddressed(record) ? List.of((Message) record) : List.of());
    store.apply(List.of(record), Source.REPLICA);
    feed.advance();
    Map<Hash, Set<Hash>> now = readVisible();
    for (TestStream stream : streams) {
      Map<Hash, Role> roles = before.get(stream.user);
      Set<Hash> chats = chats(stream.user);
      // Who becomes a member reads by himself what is there already.
      List<Hash> expected =
          appeared(
              now, chat -> chats.contains(chat) && roles.getOrDefault(chat, Role.ADMIN) != null);
      List<Hash> told = messages(stream);
      assertThat(told).as("step %d: %s", step, record).containsAll(expected);
      if (record instanceof MemberOp) {
        // A member who is removed by the same step may be told before of what else it did.
        assertThat(appeared(now, chat -> chats.contains(chat) || roles.get(chat) != null))
            .containsAll(without(told, visible));
      } else {
        assertThat(told).hasSameSizeAs(expected);
      }
      learnsHisRoles(stream, roles);
      getsWhatIsAddressedToHim(stream, step);
    }
    appeared(now, _ -> true)
        .forEach(message -> appearances.computeIfAbsent(message, _ -> new ArrayList<>()).add(step));
    visible = now;
  }

  private void getsWhatIsAddressedToHim(TestStream stream, int from) {
    List<Hash> expected =
        addressed.stream()
            .skip(from)
            .flatMap(List::stream)
            .filter(message -> message.directive().to().contains(stream.user))
            .filter(message -> isInChat(stream.user, message))
            .map(Message::key)
            .toList();
    assertThat(news(stream).filter(EventHistoriesTest::isAddressed))
        .map(SignedRecord::key)
        .isEqualTo(expected);
  }

  private boolean isInChat(Address user, Message message) {
    return message.kind() == ChatKind.DM
        ? user.equals(message.author()) || user.equals(message.peer())
        : store.inbox(user).stream()
            .anyMatch(row -> row.chat().equals(message.chat()) && row.kind() == message.kind());
  }

  private static boolean isAddressed(SignedRecord record) {
    return record instanceof Message message && message.directive().isAddressed();
  }

  private static List<Hash> without(List<Hash> messages, Map<Hash, Set<Hash>> known) {
    return messages.stream()
        .filter(message -> known.values().stream().noneMatch(chat -> chat.contains(message)))
        .toList();
  }

  /// The last op of a group that a user is told of says what he is now.
  private void learnsHisRoles(TestStream stream, Map<Hash, Role> before) {
    Map<Hash, Role> told = new HashMap<>(before);
    for (Event event : stream.events) {
      if (event.record() instanceof MemberOp op) {
        told.put(op.chat(), event.standing());
      }
    }
    assertThat(told).isEqualTo(roles(stream.user));
  }

  /// What a user is in each group, null for no member.
  private Map<Hash, Role> roles(Address user) {
    Map<Hash, Role> roles = new HashMap<>();
    for (int number = 0; number < History.GROUPS; number++) {
      Hash group = History.group(number);
      roles.put(group, new GroupRows(store.database).role(group, user));
    }
    return roles;
  }

  /// Messages that an op has hidden and shown again at once, as it removed their author and let
  /// another op count that adds him. They arrive more often than anybody saw.
  private Set<Hash> repeated() {
    Map<Hash, Integer> arrivals = new HashMap<>();
    ArrivalLog.after(
        store.database,
        0,
        Integer.MAX_VALUE,
        arrival -> arrivals.merge(arrival.key(), arrival.isRestamping() ? 0 : 1, Integer::sum));
    return appearances.entrySet().stream()
        .filter(message -> arrivals.get(message.getKey()) > message.getValue().size())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private void resumed(TestStream stream, int from, Set<Hash> repeated) {
    Set<Hash> chats = chats(stream.user);
    List<Hash> expected = new ArrayList<>();
    for (Map.Entry<Hash, Set<Hash>> chat : visible.entrySet()) {
      for (Hash message : chats.contains(chat.getKey()) ? chat.getValue() : Set.<Hash>of()) {
        appearances.get(message).stream()
            .filter(step -> step >= from)
            .forEach(_ -> expected.add(message));
      }
    }
    List<Hash> told = new ArrayList<>(messages(stream));
    assertThat(told).containsAll(expected);
    getsWhatIsAddressedToHim(stream, from);
    told.removeAll(repeated);
    expected.removeAll(repeated);
    assertThat(told).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(stream.events)
        .extracting(event -> Arrival.numberIn(event.cursor()))
        .isSorted()
        .doesNotHaveDuplicates();
  }

  /// The records of a stream, without those that have only got a lower stamp.
  private Stream<SignedRecord> news(TestStream stream) {
    return stream.events.stream()
        .filter(event ->
            !ArrivalLog.at(store.database, Arrival.numberIn(event.cursor())).isRestamping())
        .map(Event::record);
  }

  private List<Hash> messages(TestStream stream) {
    return news(stream)
        .filter(record -> record instanceof Message && !isAddressed(record))
        .map(SignedRecord::key)
        .toList();
  }

  /// The messages in some chats that are visible now and were not before.
  private List<Hash> appeared(Map<Hash, Set<Hash>> now, Predicate<Hash> chats) {
    return now.entrySet().stream()
        .filter(chat -> chats.test(chat.getKey()))
        .flatMap(chat -> chat.getValue().stream())
        .filter(message -> !without(List.of(message), visible).isEmpty())
        .toList();
  }

  private Set<Hash> chats(Address user) {
    return store.inbox(user).stream().map(Conversation::chat).collect(Collectors.toSet());
  }

  private Map<Hash, Set<Hash>> readVisible() {
    Map<Hash, Set<Hash>> readable = new HashMap<>();
    try (RocksIterator rows = store.database.scan(Column.MESSAGES)) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        Message message = MessageValue.decode(rows.key(), rows.value());
        if (!isAddressed(message)
            && (message.kind() == ChatKind.DM || Visibility.isVisible(store.database, message))) {
          readable.computeIfAbsent(message.chat(), _ -> new HashSet<>()).add(message.key());
        }
      }
    }
    return readable;
  }
}
