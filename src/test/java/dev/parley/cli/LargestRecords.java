package dev.parley.cli;

import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Pieces;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;

/** Signs records of the largest legal size. For one thread. */
final class LargestRecords {

  /** One character outside Latin-1 doubles the memory of a text. */
  private static final String TEXT = "\u0101" + "x".repeat(Limits.TEXT_BYTES - 2);

  private static final Terms PICTURE = padding(Limits.TITLE_TERMS_BYTES);
  private static final Terms PADDING = padding(Limits.TERMS_BYTES);

  final RequestSigner author;

  /** The newest ops of the author's group. */
  private final Deque<Hash> newest = new ArrayDeque<>();

  private final Random random = new Random(1);
  private Hash group;

  LargestRecords(SigningKey key, NodeId node) {
    author = new RequestSigner(key, SigningString.PLAIN, node);
  }

  private static Terms padding(int bytes) {
    return Terms.NONE.with(Term.PICTURE, Bytes.of(new byte[bytes - 3]));
  }

  /** A record as a node sends it. Dialogs are with {@code peer}. */
  SignedRecord of(Domain domain, Address peer) {
    Hash id = Hash.of(bytes(Hash.LENGTH));
    Bytes control = control();
    return switch (domain) {
      case MESSAGES -> sign(signed -> Message.dialog(peer, 1, TEXT, control, signed));
      case MEMBERS -> nextOp();
      case IDENTITY -> identity();
      case READS -> sign(signed -> ReadMark.of(id, 1, signed));
      case FILES -> sign(signed -> FileRecord.dialog(peer, id, Pieces.MAX_SIZE, signed));
    };
  }

  Message control(Address peer) {
    Bytes control = control();
    return sign(signed -> Message.dialog(peer, 1, "", control, signed));
  }

  Identity identity() {
    return sign(signed -> Identity.of(Bytes.of(new byte[Limits.BLOB_BYTES]), signed));
  }

  /** The next op creates another group. */
  void forgetGroup() {
    group = null;
    newest.clear();
  }

  /** Null before the first op. */
  Hash group() {
    return group;
  }

  /** The create of a group, and then pictures and adds that name as many ops as they may. */
  MemberOp nextOp() {
    MemberOp op;
    if (group == null) {
      Bytes nonce = Bytes.of(bytes(Limits.NONCE_BYTES));
      op = sign(signed -> MemberOp.create(ChatKind.GROUP, nonce, "", signed));
      group = op.chat();
    } else if (random.nextBoolean()) {
      op = op(group, ChatKind.GROUP, OpType.SET_TITLE, Role.MEMBER, newest);
    } else {
      op = op(group, ChatKind.GROUP, OpType.ADD, Role.MEMBER, newest);
    }
    newest.add(op.key());
    if (newest.size() > Limits.PREV_OPS) {
      newest.remove();
    }
    return op;
  }

  /** An op about a made-up key. */
  MemberOp op(Hash chat, ChatKind kind, OpType type, Role role, Collection<Hash> prev) {
    boolean hasTitle = type == OpType.SET_TITLE;
    Address target = hasTitle ? author.address() : Address.of(bytes(Address.LENGTH));
    String title = hasTitle ? "x".repeat(Limits.TITLE_BYTES) : "";
    List<Hash> named = prev.stream().sorted().toList();
    Terms terms = hasTitle ? PICTURE : PADDING;
    return sign(
        signed ->
            MemberOp.of(chat, target, type, role, kind, Bytes.EMPTY, title, named, terms, signed));
  }

  /** As many encoded records as fit into so many bytes, at most {@code count}. */
  static List<byte[]> fill(int bytes, int count, Supplier<SignedRecord> records) {
    List<byte[]> all = new ArrayList<>();
    for (int free = bytes; all.size() < count && free >= Limits.RECORD_BYTES; ) {
      all.add(encode(records.get(), 1));
      free -= all.get(all.size() - 1).length + 8;
    }
    return all;
  }

  /** With a stamp at the signed time. */
  static byte[] encode(SignedRecord record, int counter) {
    return RecordCodec.encode(record.withHlc(Hlc.of(record.signed().originTs(), counter)));
  }

  private <R extends SignedRecord> R sign(Function<Signed, R> content) {
    return author.record(System.currentTimeMillis(), content);
  }

  /** Unique, and otherwise empty: it takes little room on the disk. */
  private Bytes control() {
    return Bytes.of(Arrays.copyOf(bytes(Hash.LENGTH), Limits.CONTROL_BYTES));
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
