package dev.parley.protocol.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageTest {

  private final RandomRecords random = new RandomRecords(1);
  private final Signed signed = random.signed();
  private final Address peer = random.address();
  private final Hash group = random.hash();

  @Test
  void a_dialogs_chat_id_is_the_same_for_both_sides() {
    Message message = Message.dialog(peer, 0, "hi", Bytes.EMPTY, signed);

    assertThat(message.chat()).isEqualTo(Ids.dmChat(peer, signed.author()));
  }

  @Test
  void text_at_the_limit_is_allowed_and_a_byte_more_is_not() {
    String full = "é".repeat(Limits.TEXT_BYTES / 2);

    assertThatCode(() -> send(0, full, Bytes.EMPTY)).doesNotThrowAnyException();
    assertRefused("text", () -> send(0, full + "x", Bytes.EMPTY));
  }

  @Test
  void control_at_the_limit_is_allowed_and_a_byte_more_is_not() {
    assertThatCode(() -> send(1, "", Bytes.of(new byte[Limits.CONTROL_BYTES])))
        .doesNotThrowAnyException();
    assertRefused("control", () -> send(1, "", Bytes.of(new byte[Limits.CONTROL_BYTES + 1])));
  }

  @Test
  void the_largest_message_fits_into_the_record_limit() {
    Message message =
        Message.dialog(
            peer,
            255,
            "x".repeat(Limits.TEXT_BYTES),
            Bytes.of(new byte[Limits.CONTROL_BYTES]),
            Directive.erases(
                Stream.generate(new RandomRecords(1)::hash)
                    .limit(Limits.DIRECTIVE_ENTRIES)
                    .toList()),
            signed);

    assertThat(RecordCodec.encode(message)).hasSizeLessThanOrEqualTo(Limits.RECORD_BYTES);
  }

  @Test
  void an_empty_message_is_refused() {
    assertRefused("text", () -> send(0, "", Bytes.EMPTY));
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 256, Integer.MAX_VALUE, Integer.MIN_VALUE})
  void a_type_outside_a_byte_is_refused(int type) {
    assertRefused("msg_type", () -> send(type, "hi", Bytes.EMPTY));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\ud800", "a\udc00b", "\udc00\ud800", "ends \ud83d"})
  void an_unpaired_surrogate_is_refused(String text) {
    assertRefused("text", () -> send(0, text, Bytes.EMPTY));
  }

  @Test
  void only_a_dialog_message_has_a_peer() {
    byte[] text = {'h', 'i'};
    Hash chat = Ids.dmChat(signed.author(), peer);

    assertRefused(
        "peer",
        () ->
            Message.checked(chat, ChatKind.DM, null, 0, text, Bytes.EMPTY, Directive.NONE, signed));
    assertRefused(
        "peer",
        () ->
            Message.checked(
                group, ChatKind.GROUP, peer, 0, text, Bytes.EMPTY, Directive.NONE, signed));
  }

  @Test
  void a_dialog_message_with_a_foreign_chat_id_is_refused() {
    byte[] text = {'h', 'i'};
    Hash elsewhere = Ids.dmChat(peer, random.address());

    assertRefused(
        "chat_id",
        () ->
            Message.checked(
                elsewhere, ChatKind.DM, peer, 0, text, Bytes.EMPTY, Directive.NONE, signed));
  }

  @Test
  void the_timestamp_is_not_part_of_the_id() {
    Message message = send(0, "hi", Bytes.EMPTY);

    assertThat(message.withHlc(99).key()).isEqualTo(message.key());
    assertThat(message.withHlc(99).hlc()).isEqualTo(99);
  }

  @Test
  void text_and_control_are_not_interchangeable() {
    Bytes same = Bytes.of(new byte[] {'h', 'i'});

    assertThat(send(0, "hi", Bytes.EMPTY).key()).isNotEqualTo(send(0, "", same).key());
  }

  private Message send(int type, String text, Bytes control) {
    return Message.group(group, ChatKind.GROUP, type, text, control, signed);
  }

  private static void assertRefused(String field, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            MalformedException.class, refusal -> assertThat(refusal.field()).isEqualTo(field));
  }
}
