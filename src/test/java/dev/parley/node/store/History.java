package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.user;

import dev.parley.node.store.rows.ConflictOrder;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/// Some hours of random records, and what they mean by the plainest computation there is: over all
/// of them, in memory, for each question anew.
public final class History {

  public static final int USERS = 5;
  public static final int GROUPS = 4;

  private static final int WITH_RESPONSES = 3;
  private static final int HOURS = 5;
  private static final long HOUR_MS = 3_600_000;

  public final List<SignedRecord> records = new ArrayList<>();
  private final Random random;

  public History(long seed, int count) {
    random = new Random(seed);
    for (int number = 0; number < GROUPS; number++) {
      long ts = time();
      MemberOp create =
          number == WITH_RESPONSES
              ? RecordFactory.createWithResponses(user(number), number, ts)
              : RecordFactory.create(user(number), number, kind(number), "t" + number, ts);
      records.add(create.withHlc(near(ts)));
    }
    while (records.size() < count) {
      records.add(random.nextInt(12) == 0 ? copy() : one());
    }
  }

  public static ChatKind kind(int group) {
    return group == 1 || group == WITH_RESPONSES ? ChatKind.CHANNEL : ChatKind.GROUP;
  }

  public static Hash group(int number) {
    return RecordFactory.group(user(number), number, kind(number));
  }

  private SignedRecord one() {
    Address author = user(random.nextInt(USERS));
    Address other = user(random.nextInt(USERS));
    int number = random.nextInt(GROUPS);
    long ts = time();
    int form = random.nextInt(20);
    if (form < 8) {
      int type = random.nextInt(4) == 0 ? 1 + random.nextInt(200) : 0;
      Message message =
          Message.dialog(other, type, "d" + ts, Bytes.EMPTY, RecordFactory.signed(author, ts));
      return RecordFactory.varied(message, random, records).withHlc(near(ts));
    } else if (form < 14) {
      // Now and then of the wrong kind, or to a dialog as if it were a group.
      Hash chat = random.nextInt(10) == 0 ? Ids.dmChat(author, other) : group(number);
      ChatKind kind = random.nextInt(10) == 0 ? ChatKind.CHANNEL : kind(number);
      Message message = RecordFactory.toGroup(author, chat, kind, "g" + ts, ts);
      return RecordFactory.varied(message, random, records).withHlc(near(ts));
    } else if (form < 17) {
      Hash chat = random.nextBoolean() ? group(number) : Ids.dmChat(author, other);
      long position = Math.min(near(time()), Hlc.of(ts, 0));
      return ReadMark.of(chat, position, RecordFactory.signed(author, ts)).withHlc(near(ts));
    }
    OpType type = random.nextInt(3) == 0 ? OpType.REMOVE : OpType.ADD;
    Address admin = random.nextInt(4) == 0 ? author : user(number);
    Role role = Role.of(random.nextInt(2));
    Hash[] prev = RecordFactory.named(random, records, group(number));
    return RecordFactory.op(admin, group(number), type, other, role, kind(number), ts, prev)
        .withHlc(near(ts));
  }

  /// A record that was stamped once more, as by a node that got the same request.
  private SignedRecord copy() {
    SignedRecord record = records.get(random.nextInt(records.size()));
    return record.withHlc(near(record.signed().originTs()));
  }

  private long time() {
    long hour = RecordFactory.NOW - random.nextInt(HOURS) * HOUR_MS;
    // Half of them near the full hour, so that stamps fall on either side of it.
    return random.nextBoolean() ? hour - random.nextInt(20_000) : hour - random.nextInt(3_600_000);
  }

  private long near(long ts) {
    return Hlc.of(ts + random.nextInt(20_000) - 10_000, random.nextInt(2));
  }

  /// The messages that a chat lists, oldest first; of equal stamps the lower id first.
  public List<Message> visible(Hash chat, ChatKind kind) {
    boolean allowsResponses = chat.equals(group(WITH_RESPONSES));
    return stored(chat, kind)
        .filter(message -> !message.directive().isAddressed())
        .filter(message -> mayWrite(message, kind == ChatKind.CHANNEL && !allowsResponses))
        .toList();
  }

  /// Those of them that count in an inbox.
  public List<Message> withoutResponses(Hash chat, ChatKind kind) {
    return visible(chat, kind).stream()
        .filter(message -> mayWrite(message, kind == ChatKind.CHANNEL))
        .toList();
  }

  private Stream<Message> stored(Hash chat, ChatKind kind) {
    Map<Hash, Message> kept = new HashMap<>();
    of(Message.class)
        .filter(message -> message.chat().equals(chat))
        .forEach(message ->
            kept.merge(
                message.key(), message, (one, other) -> one.hlc() <= other.hlc() ? one : other));
    return kept.values().stream()
        .filter(message -> message.kind() == kind && !isErased(message))
        .sorted(Comparator.comparingLong(Message::hlc).thenComparing(Message::key));
  }

  private boolean isErased(Message message) {
    return message.directive().to().isEmpty()
        && message.directive().erases().isEmpty()
        && of(Message.class)
            .filter(by -> by.author().equals(message.author()) && by.chat().equals(message.chat()))
            .anyMatch(by -> by.directive().erases().contains(message.key()));
  }

  private boolean mayWrite(Message message, boolean onlyAdmins) {
    if (message.kind() == ChatKind.DM) {
      return true;
    }
    Membership author = state(message.chat()).membership(message.author());
    Role then = author.roleAt(message.hlc());
    return onlyAdmins ? author.isAdmin() || then == Role.ADMIN : author.isMember() || then != null;
  }

  public GroupState state(Hash chat) {
    Map<Hash, MemberOp> kept = new HashMap<>();
    of(MemberOp.class)
        .filter(op -> op.chat().equals(chat))
        .forEach(op ->
            kept.merge(
                op.key(),
                op,
                (one, other) -> ConflictOrder.ORDER.compare(one, other) <= 0 ? one : other));
    return GroupState.of(kept.values());
  }

  public long position(Address user, Hash chat) {
    return of(ReadMark.class)
        .filter(mark -> mark.chat().equals(chat) && mark.author().equals(user))
        .mapToLong(ReadMark::position)
        .max()
        .orElse(0);
  }

  /// Whether the user has done something in the chat.
  public boolean accepted(Address user, Hash chat) {
    return records.stream()
        .filter(record -> record.author().equals(user))
        .anyMatch(record ->
            record instanceof Message message
                    && message.chat().equals(chat)
                    && !message.directive().isAddressed()
                || record instanceof ReadMark mark && mark.chat().equals(chat)
                || record instanceof MemberOp op && op.chat().equals(chat) && !isLeaving(op));
  }

  private static boolean isLeaving(MemberOp op) {
    return op.type() == OpType.REMOVE && op.target().equals(op.author());
  }

  private <T> Stream<T> of(Class<T> type) {
    return records.stream().filter(type::isInstance).map(type::cast);
  }
}
