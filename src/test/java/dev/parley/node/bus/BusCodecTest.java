package dev.parley.node.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.confirm.ConfirmRequest;
import dev.parley.node.bus.confirm.ConfirmResult;
import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.EventPage;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.bus.files.FileBytes;
import dev.parley.node.bus.files.FileRequest;
import dev.parley.node.bus.files.FileState;
import dev.parley.node.bus.files.FileStats;
import dev.parley.node.bus.files.FileWanted;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.assertj.core.api.recursive.comparison.RecursiveComparisonConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@ExtendWith(VertxExtension.class)
@Tag("slow")
class BusCodecTest {

  private static final int MUTATIONS = 300;

  static Stream<Object> messages() {
    RandomRecords random = new RandomRecords(1);
    List<SignedRecord> records = Stream.of(Domain.values()).map(random::of).toList();
    Outcome stored = Outcome.stored(random.hash(), random.number());
    Outcome known = Outcome.known(random.hash(), random.number());
    Outcome refused = Outcome.refused(random.hash(), Refusal.NOT_ADMIN);
    Bytes cursor = random.hash();
    Notification notification =
        new Notification(
            Notification.Cause.TEXT, random.hash(), true, random.address(), random.hash(), 7);
    LiveFile uploaded =
        new LiveFile(
            new FileRef(random.address(), random.hash()), 7, random.message().signed().origin(), 8);
    return Stream.of(
        new FileRequest.State(uploaded),
        new FileRequest.Read(uploaded, FileRequest.LIST),
        new FileRequest.Await(uploaded, 3),
        new FileRequest.Write(uploaded, 3, cursor, random.hash()),
        new FileRequest.Write(uploaded, 3, cursor, null),
        new FileRequest.Stats(),
        new FileBytes(cursor),
        new FileBytes(null),
        new FileState(256, true, cursor),
        FileState.nothing(1),
        new FileStats(1, 2, 3, 4, 5, 6, 7, true),
        new FileWanted(uploaded, 3),
        new Submission(records, Source.LOCAL, true),
        new Submission(List.of(), Source.REPLICA, false),
        new Outcomes(List.of(stored, known, refused)),
        new Committed(records),
        new ConfirmRequest(records),
        new ConfirmRequest.Answer(List.of(ConfirmResult.values())),
        new Query.Messages(random.address(), random.hash(), null, MessageRange.latest(7)),
        new Query.Messages(
            random.address(),
            random.hash(),
            random.address(),
            new MessageRange(cursor, cursor, 1, Long.MAX_VALUE, true, 500),
            random.address()),
        new Conditions.Check(
            random.hash(),
            random.address(),
            random.hash(),
            true,
            new Conditions(
                cursor,
                null,
                List.of(new Conditions.Known(random.address(), random.identity().version())),
                random.hash())),
        new Conditions.Changed(List.of(Conditions.Part.values())),
        new Query.Conversations(random.address(), InboxFilter.REQUESTS, 50, cursor),
        new Query.Conversations(random.address(), InboxFilter.ALL, 50, null),
        new Query.Members(random.address(), random.hash(), 50, random.address()),
        new Query.Members(random.address(), random.hash(), 50, null),
        new Query.ShouldNotify(
            random.address(),
            List.of(
                notification,
                new Notification(
                    Notification.Cause.REQUEST, random.hash(), false, random.address(), null, 7))),
        new Notification.Notices(
            List.of(
                new Notification.Notice(notification, null),
                new Notification.Notice(notification, notification.author()))),
        new Submission(records, Source.DEVICE, false, records.getFirst().author()),
        new Compare(
            List.of(
                new Compare.Chat(
                    new Query.Messages(
                        records.getFirst().author(),
                        records.getFirst().key(),
                        null,
                        MessageRange.latest(100)),
                    Bytes.EMPTY))),
        new Compare.Answer(
            List.of(
                new Compare.Result(
                    List.of(new Compare.Part(7, Bytes.of(new byte[16]), null)), true, null),
                new Compare.Result(List.of(), false, Refusal.REMOVED)),
            47),
        new Query.MissingRecords(
            records.getFirst().author(),
            List.of(records.getFirst().key()),
            List.of(),
            List.of(),
            List.of()),
        new Query.HasIdentitySuffix(Bytes.of(new byte[32]), records.getFirst().author(), 10),
        new Query.IsFormerPerson(records.getFirst().author()),
        new Query.NewestMessage(),
        new Query.Arrivals("7-00112233"),
        new Query.Arrivals(null),
        new Query.Arrivals.Page(
            List.of(new Query.Arrivals.Entry(records.getFirst(), "8-00112233", true)),
            "9-44556677",
            true),
        new Query.LargestAuthors(50, null),
        new Storage(7, 2, List.of(new Storage.Author(random.address(), 5, RosterStatus.FORMER))),
        new Query.UnusedGroups(random.address(), 50, null),
        new Storage.Groups(
            List.of(new Storage.Group(random.hash(), ChatKind.GROUP, cursor)), random.hash()),
        new Query.KindOf(random.hash()),
        new Query.IdentityOf(random.address()),
        new Query.MissingWrites(
            random.address(), List.of(new Query.Write(Domain.READS, random.hash(), 7))),
        new Query.Stats(),
        new Compaction.Request(true),
        Compaction.begun(1L << 40).failed("the disk is full"),
        new RosterQuery.Heads(),
        new RosterQuery.JoinsOfNewAdmins(),
        new RosterQuery.AddOfFirstAdmin(),
        new RosterQuery.InTrunk(List.of(random.hash())),
        new RosterQuery.Ancestors(List.of(random.hash()), List.of(random.hash())),
        new RosterQuery.RemovalsOf(random.address()),
        new RosterQuery.Ops(List.of(random.hash())),
        new MessagesPage(
            List.of(random.message(), random.message()), cursor, new ReadPosition(7, 8)),
        new MessagesPage(List.of(), null, null),
        new ConversationsPage(
            List.of(
                new Conversation(
                    random.hash(),
                    ChatKind.DM,
                    random.address(),
                    "",
                    true,
                    Preview.of(random.message()),
                    1_000,
                    true,
                    random.number(),
                    new ReadPosition(random.number(), random.number())),
                new Conversation(
                    random.hash(),
                    ChatKind.CHANNEL,
                    null,
                    "tïtle",
                    false,
                    null,
                    0,
                    false,
                    0,
                    null)),
            cursor),
        new ConversationsPage(List.of(), null),
        new MembersPage(
            ChatKind.GROUP,
            "title",
            List.of(random.hash()),
            List.of(
                new MembersPage.Member(
                    random.address(),
                    Role.ADMIN,
                    random.number(),
                    random.address(),
                    random.address(),
                    7,
                    new ReadPosition(7, 8))),
            random.address()),
        new MembersPage(ChatKind.GROUP, "", List.of(), List.of(), null),
        new Query.Ancestors(random.address(), random.hash(), 50, List.of(random.hash())),
        new Query.GroupOps(random.address(), random.hash(), 50, Bytes.of(new byte[16])),
        new GroupOpsPage(
            List.of(random.hash()), List.of(random.memberOp()), Bytes.of(new byte[16]), true),
        new EventQuery.Read("listener", 7, random.address(), "1.a", 200, 1 << 16),
        new EventQuery.Close("listener", 7),
        new EventQuery.Check("listener"),
        new EventQuery.OlderPosition(10_000),
        new EventQuery.Position("1-a", 7),
        EventQuery.Position.NONE,
        new EventQuery.Confirm("peer", "1-a"),
        new EventQuery.Relay(Signal.dialog(random.address(), random.signed().withHlc(0))),
        new LiveEvents(
            8,
            List.of(
                new LiveEvents.Delivery(
                    null, Signal.group(random.hash(), random.signed().withHlc(0)), List.of(1L)))),
        new EventQuery.Checked(random.number(), 7, "2.b"),
        new EventPage(
            List.of(new Event("1.a", random.memberOp(), ChatKind.GROUP, null, Role.MEMBER)),
            "2.b",
            true,
            null,
            random.number()),
        new EventPage(List.of(), "2.b", false, EventPage.Resync.EXPIRED, 7),
        new LiveEvents(
            7,
            List.of(
                new LiveEvents.Delivery(
                    new Event("1.a", random.message(), ChatKind.DM, random.address(), null, true),
                    List.of(1L, 1L << 40))),
            List.of(3L)),
        new OptionalReply.Kind(ChatKind.CHANNEL),
        new OptionalReply.Kind(null),
        new OptionalReply.Profile(random.identity()),
        new OptionalReply.Profile(null),
        new StoreStats(
            List.of(1L, 2L, 3L, 4L),
            1L << 40,
            1,
            2,
            3,
            true,
            List.of(new Warning(Warning.Code.CLOCK_UNCONFIRMED, "set the clock"))),
        new Warning.OfProcess(List.of(new Warning(Warning.Code.TABLE_DAMAGED, "repair it"))));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void a_message_survives_a_round_trip(Object message) {
    Buffer wire = Buffer.buffer("before");
    encode(message, wire);
    wire.appendString("after");
    RecursiveComparisonConfiguration byEncoding =
        RecursiveComparisonConfiguration.builder()
            .withEqualsForType(
                (one, other) -> Arrays.equals(RecordCodec.encode(one), RecordCodec.encode(other)),
                Message.class)
            // A peer id keeps its text once it was asked for it.
            .withIgnoredFieldsMatchingRegexes(".*origin\\.text")
            .build();
    assertThat(decode(message.getClass(), 6, wire))
        .usingRecursiveComparison(byEncoding)
        .isEqualTo(message);
  }

  @Test
  void there_is_a_codec_for_every_message_that_is_tested(Vertx vertx) {
    BusCodec.registerAll(vertx.eventBus());
    messages()
        .map(Object::getClass)
        .distinct()
        .forEach(type ->
            assertThatThrownBy(() -> register(vertx, type))
                .isInstanceOf(IllegalStateException.class));
  }

  @Test
  void a_second_node_in_the_same_vertx_may_register_the_codecs_again(Vertx vertx) {
    BusCodec.registerAll(vertx.eventBus());
    BusCodec.registerAll(vertx.eventBus());
  }

  @Test
  void messages_within_a_process_are_passed_by_reference() {
    Query.Stats stats = new Query.Stats();
    assertThat(new BusCodec<>(Query.Stats.class).transform(stats)).isSameAs(stats);
  }

  @ParameterizedTest
  @MethodSource("messages")
  void a_damaged_message_fails_or_decodes_to_a_different_message(Object message) {
    Buffer wire = Buffer.buffer();
    encode(message, wire);
    Random random = new Random(1);
    for (int i = 0; i < MUTATIONS; i++) {
      byte[] damaged = wire.getBytes();
      damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
      if (random.nextInt(4) == 0) {
        damaged = Arrays.copyOf(damaged, random.nextInt(damaged.length));
      }
      try {
        assertThat(decode(message.getClass(), 0, Buffer.buffer(damaged))).isNotNull();
      } catch (RuntimeException expected) {
        assertThat(expected).isNotInstanceOf(ClassCastException.class);
      }
    }
  }

  @Test
  void a_message_cut_short_fails() {
    Buffer wire = Buffer.buffer();
    encode(new Query.Stats(), wire);
    Buffer cut = wire.getBuffer(0, wire.length() - 1);
    assertThatThrownBy(() -> decode(Query.Stats.class, 0, cut))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void the_wrong_type_fails() {
    Buffer wire = Buffer.buffer();
    encode(new OptionalReply.Kind(ChatKind.GROUP), wire);
    assertThatThrownBy(() -> decode(Outcomes.class, 0, wire)).isInstanceOf(RuntimeException.class);
  }

  @SuppressWarnings("unchecked")
  private <T> void encode(T message, Buffer wire) {
    new BusCodec<>((Class<T>) message.getClass()).encodeToWire(wire, message);
  }

  private <T> T decode(Class<T> type, int position, Buffer wire) {
    return new BusCodec<>(type).decodeFromWire(position, wire);
  }

  private <T> void register(Vertx vertx, Class<T> type) {
    vertx.eventBus().registerDefaultCodec(type, new BusCodec<>(type));
  }
}
