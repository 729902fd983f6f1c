package dev.parley.protocol.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.MalformedException;
import dev.parley.client.http.HttpTransport;
import dev.parley.client.http.JsonTrees;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import dev.parley.protocol.signal.Signal;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Records are compared by their CBOR, which has every field, so a form cannot forget one.
class JsonFormsTest {

  private static final int CASES = 300;

  private final RandomRecords records = new RandomRecords(1);

  @ParameterizedTest
  @EnumSource(Domain.class)
  void a_record_survives_an_export(Domain domain) {
    for (SignedRecord record : many(() -> records.of(domain))) {
      StrictFields line = StrictFields.parse(ExportJson.write(record));

      assertEqual(ExportJson.read(Domain.ofKind(line.text(ExportJson.TYPE)), line), record);
    }
  }

  @Test
  void a_message_survives_a_listing() {
    for (Message message : many(records::message)) {
      assertEqual(ApiJson.readMessage(received(ApiJson::writeMessage, message)), message);
    }
  }

  @Test
  void an_op_survives_a_listing() {
    for (MemberOp op : many(records::memberOp)) {
      assertEqual(ApiJson.readOp(received(ApiJson::writeOp, op), op.chat()), op);
    }
  }

  @Test
  void an_op_survives_an_event() {
    for (MemberOp op : many(records::memberOp)) {
      FieldSource event = received((json, one) -> ApiJson.writeOpEvent(json, one, Role.ADMIN), op);

      assertEqual(ApiJson.readOp(event, event.parsed("chat_id", Hash::parse)), op);
    }
  }

  @Test
  void an_identity_survives_a_listing() {
    for (Identity identity : many(records::identity)) {
      assertEqual(ApiJson.readIdentity(received(ApiJson::writeIdentity, identity)), identity);
    }
  }

  @Test
  void a_signal_survives_an_event() {
    Signed signed = records.signed().withHlc(0);
    for (Signal signal :
        List.of(Signal.dialog(records.address(), signed), Signal.group(records.hash(), signed))) {
      assertThat(ApiJson.readSignal(received(ApiJson::writeSignal, signal))).isEqualTo(signal);
    }
  }

  @Test
  void a_message_survives_a_reupload() {
    for (Message message : many(records::message)) {
      byte[] json = sent(ReuploadJson::writeMessage, message);

      assertEqual(ReuploadJson.read(Domain.MESSAGES, json), message);
    }
  }

  @Test
  void an_op_survives_a_reupload() {
    for (MemberOp op : many(records::memberOp)) {
      assertEqual(ReuploadJson.read(Domain.MEMBERS, sent(ReuploadJson::writeOp, op)), op);
    }
  }

  @Test
  void an_op_survives_its_submission() {
    for (MemberOp op : many(records::memberOp)) {
      try (JsonReader in = open(sent(SubmittedOpJson::write, op))) {
        MemberOp read = SubmittedOpJson.read(in, op.chat(), op.author(), op.signed().origin());

        assertEqual(read.withHlc(op.hlc()), op);
      }
    }
  }

  @Test
  void an_add_survives_a_join() {
    Terms consent = Terms.NONE.with(Term.CONSENT, records.signature());
    for (MemberOp add :
        List.of(
            join(ChatKind.GROUP, Role.MEMBER, Terms.NONE),
            join(ChatKind.NETWORK, Role.MEMBER, consent),
            join(ChatKind.NETWORK, Role.NODE, Terms.NONE))) {
      try (JsonReader in = open(sent(JoinOpJson::write, add))) {
        MemberOp read =
            JoinOpJson.read(in, add.target(), add.signed().origin()).apply(add.author());

        assertEqual(read.withHlc(add.hlc()), add);
      }
    }
  }

  private MemberOp join(ChatKind kind, Role role, Terms terms) {
    Signed byLink =
        new Signed(
            records.address(),
            records.number(),
            records.peerId(),
            SigningString.PLAIN,
            records.signature(),
            1);
    List<Hash> prev = List.of(records.hash());
    return MemberOp.of(
        records.hash(),
        records.address(),
        OpType.ADD,
        role,
        kind,
        Bytes.EMPTY,
        "",
        prev,
        terms,
        byLink);
  }

  private static <T> List<T> many(Supplier<T> random) {
    return Stream.generate(random).limit(CASES).toList();
  }

  /// Returns a value's fields as the client reads them.
  private static <T> FieldSource received(BiConsumer<JsonWriter, T> codec, T value) {
    return JsonTrees.fields(JsonTrees.of(codec, value));
  }

  /// Returns a value's JSON as the client sends it.
  private static <T> byte[] sent(BiConsumer<JsonWriter, T> codec, T value) {
    return HttpTransport.JSON.toString(JsonTrees.of(codec, value)).getBytes(UTF_8);
  }

  private static JsonReader open(byte[] json) {
    return JsonReader.open(json, MalformedException::new);
  }

  private static void assertEqual(SignedRecord read, SignedRecord written) {
    assertThat(RecordCodec.encode(read)).isEqualTo(RecordCodec.encode(written));
  }
}
