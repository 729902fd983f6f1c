package dev.parley.node.export;

import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Pieces;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Records with genuine signatures, and export files of them.
public final class SampleRecords {

  private static final Bytes NONCE = Bytes.of(new byte[Limits.NONCE_BYTES]);

  private final SigningKey key = SigningKey.random();
  private final Address friend = RecordFactory.user(1);
  private long ts = System.currentTimeMillis() - 3_600_000;

  public Address author() {
    return key.address();
  }

  /// Records of every kind, with each optional field and both signature versions.
  public List<SignedRecord> ofAllKinds() {
    MemberOp create = sign(signed -> MemberOp.create(ChatKind.GROUP, NONCE, "Crëw", signed));
    Hash group = create.chat();
    Terms terms = Terms.NONE.with(Term.USES, 3);
    Message hello = message("hello, \"wörld\" 👋\n\u0000\u007f\u2028\\");
    Bytes control = Bytes.of(new byte[] {0, -1, 7});
    RequestSigner wallet =
        new RequestSigner(key, SigningString.PERSONAL_SIGN, RecordFactory.node(0));
    return List.of(
        create,
        add(create, friend, Role.MEMBER, Terms.NONE),
        add(create, RecordFactory.user(2), Role.INVITATION, terms),
        wallet.record(ts, signed -> Identity.of(control, signed)).withHlc(Hlc.of(ts, 0)),
        sign(signed -> ReadMark.of(hello.chat(), hello.hlc(), signed)),
        sign(signed -> FileRecord.dialog(friend, hello.key(), Pieces.MAX_SIZE, signed)),
        sign(signed -> FileRecord.group(group, ChatKind.GROUP, group, 0, signed)),
        hello,
        sign(signed -> Message.group(group, ChatKind.GROUP, 0, "to all", control, signed)),
        sign(signed -> Message.group(group, ChatKind.GROUP, 4, "", control, signed)),
        directed(Directive.to(List.of(friend, author()))),
        directed(Directive.erases(List.of(group, create.key()))),
        directed(Directive.until(Directive.MAX_UNTIL)),
        largest());
  }

  private Message directed(Directive directive) {
    return sign(signed -> Message.dialog(friend, 1, "directed", Bytes.EMPTY, directive, signed));
  }

  private MemberOp add(MemberOp create, Address target, Role role, Terms terms) {
    return op(create, OpType.ADD, target, role, terms);
  }

  /// An op that names only `previous`.
  public MemberOp op(MemberOp previous, OpType type, Address target, Role role, Terms terms) {
    List<Hash> prev = List.of(previous.key());
    return sign(signed ->
        MemberOp.of(
            previous.chat(),
            target,
            type,
            role,
            previous.kind(),
            Bytes.EMPTY,
            "",
            prev,
            terms,
            signed));
  }

  /// The create of a roster, whose root key is this author.
  public MemberOp network() {
    return sign(signed -> MemberOp.create(ChatKind.NETWORK, NONCE, "Club", signed));
  }

  /// The record with the longest line.
  private Message largest() {
    Bytes control = Bytes.of(new byte[Limits.CONTROL_BYTES]);
    return sign(
        signed -> Message.dialog(friend, 0, "\u0001".repeat(Limits.TEXT_BYTES), control, signed));
  }

  public Message message(String text) {
    return message(text, ++ts);
  }

  public Message message(String text, long time) {
    return sign(time, signed -> Message.dialog(friend, 0, text, Bytes.EMPTY, signed))
        .withHlc(Hlc.of(time, 0));
  }

  public List<SignedRecord> messages(int count) {
    List<SignedRecord> messages = new ArrayList<>();
    while (messages.size() < count) {
      messages.add(message("message " + messages.size()));
    }
    return messages;
  }

  @SuppressWarnings("unchecked") // A stamped copy has the type of its original.
  private <R extends SignedRecord> R sign(Function<Signed, R> content) {
    return (R) sign(++ts, content).withHlc(Hlc.of(ts, 0));
  }

  private <R extends SignedRecord> R sign(long time, Function<Signed, R> content) {
    return new RequestSigner(key, SigningString.PLAIN, RecordFactory.node(0)).record(time, content);
  }

  /// A complete export file.
  ///
  /// @param network null for none
  public static byte[] file(Hash network, List<? extends SignedRecord> records) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ExportWriter writer =
        new ExportWriter(
            line -> {
              file.writeBytes(line);
              file.write('\n');
            },
            network,
            "test",
            0);
    records.forEach(writer::write);
    writer.end();
    return file.toByteArray();
  }
}
