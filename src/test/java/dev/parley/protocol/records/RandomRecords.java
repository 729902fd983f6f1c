package dev.parley.protocol.records;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// Well-formed records of every shape, the same for the same seed; their signatures are noise.
public final class RandomRecords {

  private final Random random;

  public RandomRecords(long seed) {
    random = new Random(seed);
  }

  public SignedRecord of(Domain domain) {
    return switch (domain) {
      case MESSAGES -> message();
      case MEMBERS -> memberOp();
      case IDENTITY -> identity();
      case READS -> readMark();
      case FILES -> file();
    };
  }

  public Message message() {
    ChatKind kind = ChatKind.of(random.nextInt(ChatKind.NETWORK.ordinal()));
    String text = text(random.nextInt(10) == 0 ? 5_000 : 80);
    boolean withControl = text.isEmpty() || random.nextBoolean();
    Bytes control = withControl ? bytes(1 + random.nextInt(300)) : Bytes.EMPTY;
    int type = random.nextInt(256);
    return kind == ChatKind.DM
        ? Message.dialog(address(), type, text, control, directive(), signed())
        : Message.group(hash(), kind, type, text, control, directive(), signed());
  }

  private Directive directive() {
    int entries = 1 + random.nextInt(Limits.DIRECTIVE_ENTRIES);
    return switch (random.nextInt(6)) {
      case 0 ->
          Directive.to(Stream.generate(this::address).limit(entries).toList())
              .withUntil(entries % 2 == 0 ? 0 : Directive.MAX_UNTIL);
      case 1 -> Directive.erases(Stream.generate(this::hash).limit(entries).toList());
      case 2 -> Directive.until(1 + number() % Directive.MAX_UNTIL);
      default -> Directive.NONE;
    };
  }

  public MemberOp memberOp() {
    OpType type = pick(OpType.values());
    ChatKind kind = ChatKind.of(1 + random.nextInt(3));
    if (type == OpType.CREATE) {
      return MemberOp.create(kind, bytes(Limits.NONCE_BYTES), text(20), signed());
    }
    String title = type == OpType.SET_TITLE ? text(20) : "";
    List<Hash> prev =
        Stream.generate(this::hash).limit(1 + random.nextInt(Limits.PREV_OPS)).sorted().toList();
    Signed signed = signed();
    boolean hasTarget = type == OpType.ADD || type == OpType.REMOVE;
    Role role = hasTarget ? pick(Role.values()) : Role.MEMBER;
    Terms terms = random.nextBoolean() ? Terms.NONE : Terms.NONE.with(Term.GROUP, hash());
    return MemberOp.of(
        hash(),
        hasTarget ? address() : signed.author(),
        type,
        role,
        kind,
        Bytes.EMPTY,
        title,
        prev,
        terms,
        signed);
  }

  public Identity identity() {
    return Identity.of(bytes(random.nextInt(Limits.SMALL_BLOB_BYTES + 1)), signed());
  }

  public ReadMark readMark() {
    return ReadMark.of(hash(), number(), signed());
  }

  public FileRecord file() {
    ChatKind kind = ChatKind.of(random.nextInt(ChatKind.NETWORK.ordinal()));
    long size = number() % (Pieces.MAX_SIZE + 1);
    return kind == ChatKind.DM
        ? FileRecord.dialog(address(), hash(), size, signed())
        : FileRecord.group(hash(), kind, hash(), size, signed());
  }

  public Signed signed() {
    return new Signed(
        address(), number(), peerId(), 1 + random.nextInt(2), signature(), 1 + number() / 2);
  }

  public Address address() {
    return Address.of(array(Address.LENGTH));
  }

  public Hash hash() {
    return Hash.of(array(Hash.LENGTH));
  }

  public NodeId peerId() {
    byte[] key = array(33);
    key[0] = (byte) (2 + random.nextInt(2));
    return NodeId.ofPublicKey(key);
  }

  public Signature signature() {
    byte[] signature = array(Signature.LENGTH);
    signature[32] &= 0x3f;
    signature[64] = new byte[] {0, 1, 27, 28}[random.nextInt(4)];
    return Signature.of(signature);
  }

  /// Of any size in bits, so that every length of integer comes up.
  public long number() {
    return random.nextLong() >>> 1 + random.nextInt(63);
  }

  /// Of every length of UTF-8 sequence.
  private String text(int maxLength) {
    int[] bounds = {0x80, 0x800, 0xd800, 0x11_0000};
    int bound = pick(Arrays.stream(bounds).boxed().toArray(Integer[]::new));
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(maxLength); left > 0; left--) {
      int point = random.nextInt(bound);
      text.appendCodePoint(Character.getType(point) == Character.SURROGATE ? 'x' : point);
    }
    return text.toString();
  }

  private Bytes bytes(int length) {
    return Bytes.of(array(length));
  }

  private byte[] array(int length) {
    byte[] array = new byte[length];
    random.nextBytes(array);
    return array;
  }

  private <T> T pick(T[] all) {
    return all[random.nextInt(all.length)];
  }
}
