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
import dev.parley.protocol.Role;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MemberOpTest {

  private static final Bytes NONCE = Bytes.of(new byte[Limits.NONCE_BYTES]);

  private final RandomRecords random = new RandomRecords(1);
  private final Signed signed = random.signed().withHlc(100);

  @Test
  void a_create_needs_a_nonce_of_16_bytes() {
    assertThatCode(() -> MemberOp.create(ChatKind.GROUP, NONCE, "", signed))
        .doesNotThrowAnyException();
    for (int length : new int[] {0, 15, 17}) {
      refused("nonce", () -> MemberOp.create(ChatKind.GROUP, bytes(length), "", signed));
    }
  }

  @ParameterizedTest
  @EnumSource(value = OpType.class, mode = EnumSource.Mode.EXCLUDE, names = "CREATE")
  void no_other_op_has_a_nonce(OpType type) {
    refused("nonce", () -> op(type, ChatKind.GROUP, NONCE, "", prev(1)));
  }

  @Test
  void a_dialog_has_no_members() {
    refused("kind", () -> op(OpType.ADD, ChatKind.DM, Bytes.EMPTY, "", prev(1)));
    refused("kind", () -> MemberOp.create(ChatKind.DM, NONCE, "", signed));
  }

  @Test
  void a_title_at_the_limit_is_allowed_and_a_byte_more_is_not() {
    String full = "é".repeat(Limits.TITLE_BYTES / 2);

    assertThatCode(() -> title(full)).doesNotThrowAnyException();
    refused("title", () -> title(full + "x"));
  }

  @Test
  void a_title_with_an_unpaired_surrogate_is_refused() {
    refused("title", () -> title("\ud800"));
  }

  @ParameterizedTest
  @EnumSource(
      value = OpType.class,
      names = {"ADD", "REMOVE"})
  void adds_and_removes_have_no_title(OpType type) {
    refused("title", () -> op(type, ChatKind.GROUP, Bytes.EMPTY, "x", prev(1)));
  }

  @ParameterizedTest
  @EnumSource(value = OpType.class, mode = EnumSource.Mode.EXCLUDE, names = "CREATE")
  void each_op_except_create_has_1_to_16_predecessors(OpType type) {
    for (int count : new int[] {1, 16}) {
      assertThatCode(() -> op(type, ChatKind.GROUP, Bytes.EMPTY, "", prev(count)))
          .doesNotThrowAnyException();
    }
    refused("prev", () -> op(type, ChatKind.GROUP, Bytes.EMPTY, "", List.of()));
    refused("prev", () -> op(type, ChatKind.GROUP, Bytes.EMPTY, "", prev(17)));
  }

  @Test
  void predecessors_are_sorted_and_unique() {
    List<Hash> prev = prev(2);

    refused("prev", () -> add(List.of(prev.get(1), prev.get(0))));
    refused("prev", () -> add(List.of(prev.get(0), prev.get(0))));
  }

  @Test
  void a_create_must_be_by_the_creator_and_target_the_creator() {
    Hash chat = Ids.groupChat(signed.author(), ChatKind.GROUP, NONCE);

    refused("chat_id", () -> create(random.hash(), signed.author(), ChatKind.GROUP));
    refused("chat_id", () -> create(chat, signed.author(), ChatKind.CHANNEL));
    refused("target", () -> create(chat, random.address(), ChatKind.GROUP));
  }

  @Test
  void the_predecessors_of_an_op_are_signed() {
    assertThat(add(prev(1)).digest()).isNotEqualTo(add(prev(1)).digest());
  }

  private static void refused(String field, Runnable making) {
    assertThatThrownBy(making::run)
        .isInstanceOfSatisfying(
            MalformedException.class, refusal -> assertThat(refusal.field()).isEqualTo(field));
  }

  private static Bytes bytes(int length) {
    return Bytes.of(new byte[length]);
  }

  private List<Hash> prev(int count) {
    return Stream.generate(random::hash).limit(count).sorted().toList();
  }

  private MemberOp title(String title) {
    return op(OpType.SET_TITLE, ChatKind.GROUP, Bytes.EMPTY, title, prev(1));
  }

  private MemberOp add(List<Hash> prev) {
    return op(OpType.ADD, ChatKind.GROUP, Bytes.EMPTY, "", prev);
  }

  private MemberOp create(Hash chat, Address target, ChatKind kind) {
    return MemberOp.of(chat, target, OpType.CREATE, Role.ADMIN, kind, NONCE, "", List.of(), signed);
  }

  private MemberOp op(OpType type, ChatKind kind, Bytes nonce, String title, List<Hash> prev) {
    return MemberOp.of(
        random.hash(), signed.author(), type, Role.MEMBER, kind, nonce, title, prev, signed);
  }
}
