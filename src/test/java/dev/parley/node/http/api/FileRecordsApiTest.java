package dev.parley.node.http.api;

import static dev.parley.node.store.RecordFactory.fileId;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.operator.OperatorOptions;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileRecordsApiTest {

  private static final long LARGEST = 1 << 20;

  @AutoClose private static HttpTestNode node;

  private final HttpTestUser ada = new HttpTestUser(node);
  private final Address ben = RecordFactory.user(2);

  @BeforeAll
  static void start(@TempDir Path directory) {
    StoreOptions.Files files = new StoreOptions.Files(Duration.ofDays(3), LARGEST);
    node =
        HttpTestNode.withStore(
            StoreOptions.at(directory).withFiles(files),
            HttpTestNode.options(),
            new OperatorOptions(List.of(), null, null, null));
  }

  @Test
  void a_record_is_answered_like_a_message() {
    Reply sent = ada.announce(ben, fileId(1), 1_040);

    FileRecord signed = FileRecord.dialog(ben, fileId(1), 1_040, ada.unsigned(ada.ts));
    assertThat(sent.status()).isEqualTo(202);
    assertThat(sent.json().getString("msg_id")).isEqualTo(signed.key().toHex());
    assertThat(sent.json().getString("chat_id")).isEqualTo(signed.chat().toHex());
    ada.ts--;
    assertThat(ada.announce(ben, fileId(1), 1_040).status()).isEqualTo(200);
  }

  @Test
  void a_withdrawn_file_cannot_be_announced_again() {
    ada.announce(ben, fileId(1), 1_040);
    assertThat(ada.announce(ben, fileId(1), 0).status()).isEqualTo(202);

    Reply again = ada.announce(ben, fileId(1), 1_040);
    assertThat(again.status()).isEqualTo(409);
    assertThat(again.code()).isEqualTo("exists");
  }

  @Test
  void the_node_names_its_limits_and_refuses_a_larger_file() {
    JsonObject described = ada.get("/node").json();
    assertThat(described.getLong("file_days")).isEqualTo(3);
    assertThat(described.getLong("largest_file")).isEqualTo(LARGEST);

    Reply refused = ada.announce(ben, fileId(1), Pieces.sizeFor(LARGEST) + 1);
    assertThat(refused.status()).isEqualTo(413);
    assertThat(refused.code()).isEqualTo("file_too_large");
    assertThat(ada.announce(ben, fileId(1), Pieces.sizeFor(LARGEST)).status()).isEqualTo(202);
  }

  @Test
  void only_members_announce_files_in_a_group() {
    Bytes nonce = Bytes.of(new byte[Limits.NONCE_BYTES]);
    Hash chat = Ids.groupChat(ada.address(), ChatKind.GROUP, nonce);
    ada.ops(chat, ada.create(chat, nonce, ChatKind.GROUP, "Crew"));

    assertThat(ada.announce(chat, ChatKind.GROUP, fileId(1), 1).status()).isEqualTo(202);
    assertThat(new HttpTestUser(node).announce(chat, ChatKind.GROUP, fileId(1), 1).code())
        .isEqualTo("not_member");
  }

  @Test
  void the_size_is_signed_and_bounded() {
    Map<String, String> headers =
        ada.headers(FileRecord.dialog(ben, fileId(1), 1, ada.unsigned(ada.ts)));
    String path = "/dialogs/" + ben + "/files";
    LongFunction<String> body =
        size -> JsonObject.of("file_id", fileId(1).toHex(), "size", size).encode();

    assertThat(ada.post(path, body.apply(2), headers).code()).isEqualTo("bad_signature");
    assertThat(ada.post(path, body.apply(-1), headers).field()).isEqualTo("size");
    assertThat(ada.post(path, body.apply(Pieces.MAX_SIZE + 1), headers).field()).isEqualTo("size");
    assertThat(ada.post(path, "{\"size\":1}", headers).field()).isEqualTo("file_id");
  }
}
