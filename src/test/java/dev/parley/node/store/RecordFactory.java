package dev.parley.node.store;

import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Creates records with fake signatures, for tests of the store, which does not verify them.
public final class RecordFactory {

  public static final long NOW = 1_767_225_600_000L;

  /// Each collision takes some 80 000 hashes to find.
  private static final Map<List<?>, List<Message>> COLLISIONS = new ConcurrentHashMap<>();

  private RecordFactory() {}

  public static Address user(int number) {
    byte[] bytes = new byte[Address.LENGTH];
    new Random(number).nextBytes(bytes);
    return Address.of(bytes);
  }

  public static NodeId node(int number) {
    byte[] key = new byte[33];
    new Random(1000 + number).nextBytes(key);
    key[0] = 2;
    return NodeId.ofPublicKey(key);
  }

  public static Signature signature(long seed) {
    byte[] bytes = new byte[Signature.LENGTH];
    new Random(seed).nextBytes(bytes);
    bytes[32] &= 0x3f;
    bytes[64] = 0;
    return Signature.of(bytes);
  }

  public static Signed signed(Address author, long ts) {
    return signed(author, ts, 0);
  }

  static Signed signed(Address author, long ts, long hlc) {
    return new Signed(author, ts, node(0), 1, signature(ts ^ author.hashCode()), hlc);
  }

  public static Message dialog(Address from, Address to, String text, long ts) {
    return Message.dialog(to, 0, text, Bytes.EMPTY, signed(from, ts));
  }

  public static Message toGroup(Address from, Hash chat, ChatKind kind, String text, long ts) {
    return Message.group(chat, kind, 0, text, Bytes.EMPTY, signed(from, ts));
  }

  public static Message addressed(Address from, Hash chat, ChatKind kind, long ts, Address... to) {
    Directive directive = Directive.to(List.of(to));
    return Message.group(chat, kind, 17, "grant", Bytes.EMPTY, directive, signed(from, ts));
  }

  /// The same content with a directive.
  public static Message with(Message message, Directive directive) {
    return Message.checked(
        message.chat(),
        message.kind(),
        message.peer(),
        message.type(),
        message.textUtf8(),
        message.control(),
        directive,
        message.signed());
  }

  /// The delete of messages by the author of the first, in its chat.
  public static Message erasing(List<Message> messages, long ts) {
    Message first = messages.getFirst();
    return Message.checked(
        first.chat(),
        first.kind(),
        first.peer(),
        13,
        new byte[0],
        Bytes.EMPTY,
        Directive.erases(messages.stream().map(Message::key).toList()),
        signed(first.author(), ts));
  }

  /// Mostly the message itself. Otherwise it is addressed, or disappears in an hour, or a delete of
  /// some earlier messages takes its place.
  static Message varied(Message message, Random random, List<SignedRecord> before) {
    List<Message> earlier =
        before.stream().filter(Message.class::isInstance).map(Message.class::cast).toList();
    int choice = random.nextInt(8);
    if (choice == 0) {
      return with(
          message, Directive.to(random.ints(3, 0, 5).mapToObj(RecordFactory::user).toList()));
    } else if (choice == 1) {
      return with(message, Directive.until(NOW + Hlc.HOUR_MS));
    } else if (choice == 2 && !earlier.isEmpty()) {
      List<Message> named = random.ints(6, 0, earlier.size()).mapToObj(earlier::get).toList();
      return erasing(named, message.signed().originTs());
    }
    return message;
  }

  public static Hash fileId(int number) {
    return Hash.of(Blake3.hash(new byte[] {(byte) (number >> 8), (byte) number}));
  }

  public static FileRecord file(Address from, Address to, int number, long size, long ts) {
    return FileRecord.dialog(to, fileId(number), size, signed(from, ts));
  }

  /// Stands for the heads of the group: [TestStore] puts them in.
  public static final Hash HEADS = Hash.of(new byte[Hash.LENGTH]);

  static Bytes nonce(int number) {
    byte[] nonce = new byte[16];
    nonce[0] = (byte) number;
    return Bytes.of(nonce);
  }

  public static Hash group(Address creator, int number) {
    return group(creator, number, ChatKind.GROUP);
  }

  public static Hash group(Address creator, int number, ChatKind kind) {
    return Ids.groupChat(creator, kind, nonce(number));
  }

  public static MemberOp create(Address creator, int number, ChatKind kind, String title, long ts) {
    return MemberOp.create(kind, nonce(number), title, signed(creator, ts));
  }

  /// The create of a channel that takes responses.
  public static MemberOp createWithResponses(Address creator, int number, long ts) {
    return MemberOp.of(
        group(creator, number, ChatKind.CHANNEL),
        creator,
        OpType.CREATE,
        Role.ADMIN,
        ChatKind.CHANNEL,
        nonce(number),
        "t" + number,
        List.of(),
        Terms.NONE.with(Term.RESPONSES),
        signed(creator, ts));
  }

  /// An op that names [#HEADS].
  public static MemberOp op(
      Address author, Hash chat, OpType type, Address target, Role role, ChatKind kind, long ts) {
    return op(author, chat, type, target, role, kind, ts, HEADS);
  }

  public static MemberOp op(
      Address author,
      Hash chat,
      OpType type,
      Address target,
      Role role,
      ChatKind kind,
      long ts,
      Hash... prev) {
    List<Hash> named = Stream.of(prev).sorted().distinct().toList();
    Signed signed = signed(author, ts);
    return MemberOp.of(chat, target, type, role, kind, Bytes.EMPTY, "", named, signed);
  }

  /// Stamped records of a few users, chats and groups, so that they meet: repeated ids with other
  /// stamps, same stamps, removed authors, late ops, deletes. With an odd seed the channel takes
  /// responses.
  public static List<SignedRecord> random(long seed, int count) {
    Random random = new Random(seed);
    List<SignedRecord> records = new ArrayList<>();
    records.add(create(user(0), 0, ChatKind.GROUP, "t0", NOW).withHlc(timestamp(random)));
    MemberOp channel =
        seed % 2 == 0
            ? create(user(1), 1, ChatKind.CHANNEL, "t1", NOW)
            : createWithResponses(user(1), 1, NOW);
    records.add(channel.withHlc(timestamp(random)));
    while (records.size() < count) {
      if (random.nextInt(10) == 0) {
        records.add(restamped(records.get(random.nextInt(records.size())), random));
      } else {
        records.add(one(random, records));
      }
    }
    return records;
  }

  /// Two messages of one dialog whose ids begin with the same four bytes, found as an attacker
  /// would find them: among some hundred thousand there is such a pair.
  public static List<Message> colliding(Address from, Address to, long hlc) {
    return COLLISIONS.computeIfAbsent(List.of(from, to, hlc), _ -> findCollision(from, to, hlc));
  }

  private static List<Message> findCollision(Address from, Address to, long hlc) {
    Map<Integer, Message> byStart = new HashMap<>();
    for (int i = 0; ; i++) {
      Message message = dialog(from, to, "c" + i, Hlc.physicalMs(hlc));
      Message other =
          byStart.put(ByteBuffer.wrap(message.key().view()).getInt(), message.withHlc(hlc));
      if (other != null) {
        return List.of(other, message.withHlc(hlc));
      }
    }
  }

  private static SignedRecord one(Random random, List<SignedRecord> before) {
    Address author = user(random.nextInt(4));
    Address other = user(random.nextInt(4));
    long ts = NOW + random.nextInt(2_000);
    int number = random.nextInt(2);
    ChatKind kind = number == 0 ? ChatKind.GROUP : ChatKind.CHANNEL;
    Hash chat = group(user(number), number, kind);
    return switch (random.nextInt(7)) {
      case 0 ->
          varied(dialog(author, other, "m" + random.nextInt(50), ts), random, before)
              .withHlc(timestamp(random));
      case 1 ->
          varied(toGroup(author, chat, kind, "g" + random.nextInt(50), ts), random, before)
              .withHlc(timestamp(random));
      case 2 ->
          Identity.of(Bytes.of(new byte[] {(byte) random.nextInt(3)}), signed(author, ts))
              .withHlc(timestamp(random));
      case 3 ->
          ReadMark.of(
                  random.nextBoolean() ? chat : Ids.dmChat(author, other),
                  random.nextInt(5),
                  signed(author, ts))
              .withHlc(timestamp(random));
      case 4 ->
          FileRecord.group(
                  chat, kind, fileId(random.nextInt(9)), random.nextInt(4), signed(author, ts))
              .withHlc(timestamp(random));
      default -> {
        OpType type = random.nextInt(3) == 0 ? OpType.REMOVE : OpType.ADD;
        Role role = Role.of(random.nextInt(2));
        Hash[] prev = named(random, before, chat);
        yield op(author, chat, type, other, role, kind, ts, prev).withHlc(timestamp(random));
      }
    };
  }

  /// One or two ops of a group, mostly new ones.
  static Hash[] named(Random random, List<SignedRecord> before, Hash chat) {
    List<Hash> ops =
        before.stream()
            .filter(record -> record instanceof MemberOp op && op.chat().equals(chat))
            .map(SignedRecord::key)
            .distinct()
            .toList();
    return random
        .ints(1 + random.nextInt(2), 0, random.nextBoolean() ? 3 : ops.size())
        .mapToObj(back -> ops.get(Math.max(0, ops.size() - 1 - back)))
        .toArray(Hash[]::new);
  }

  private static SignedRecord restamped(SignedRecord record, Random random) {
    return record.withHlc(timestamp(random));
  }

  private static long timestamp(Random random) {
    return Hlc.of(NOW + random.nextInt(20), random.nextInt(3));
  }
}
