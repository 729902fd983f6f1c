package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.base.DiskSpace;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.operator.OperatorOptions;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.FileRecord;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A stranger tries to fill the disk of an open node, with a new key for each message.
@Tag("slow")
class ManyKeysAttackTest {

  private static final String LARGE = "x".repeat(60_000);
  private static final String BLOCKED_USERS = "/operator/blocked-users";

  @TempDir Path directory;

  private final SigningKey operatorKey = SigningKey.random();
  private HttpTestNode node;
  private HttpTestUser operator;

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void an_ip_address_may_write_only_so_many_bytes_but_still_reads() {
    start(Access.OPEN);
    Reply last = flood();
    assertThat(last.code()).isEqualTo("rate_limited");
    assertThat(last.json().getString("detail")).contains("too many bytes");
    assertThat(operator.get("/network/storage").json().getLong("total")).isBetween(1L, 200_000L);
    assertThat(new HttpTestUser(node).send(operator.address(), "short").status()).isEqualTo(202);
  }

  @Test
  void an_ip_address_may_announce_only_so_many_bytes_of_files_but_still_writes() {
    start(Access.OPEN);
    HttpTestUser mallory = new HttpTestUser(node);
    Address to = operator.address();
    assertThat(mallory.announce(to, RecordFactory.fileId(1), 90_000).status()).isEqualTo(202);
    mallory.ts--;
    assertThat(mallory.announce(to, RecordFactory.fileId(1), 90_000).status()).isEqualTo(200);
    assertThat(mallory.announce(to, RecordFactory.fileId(1), 90_001).code()).isEqualTo("exists");
    assertThat(new HttpTestUser(node).announce(to, RecordFactory.fileId(2), 90_000).status())
        .isEqualTo(202);

    assertThat(new HttpTestUser(node).announce(to, RecordFactory.fileId(3), 90_000).code())
        .isEqualTo("rate_limited");
    assertThat(mallory.announce(to, RecordFactory.fileId(1), 0).status()).isEqualTo(202);
    assertThat(mallory.send(to, LARGE).status()).isEqualTo(202);
  }

  @Test
  void tiny_files_pay_for_their_inodes() {
    start(Access.OPEN);
    HttpTestUser mallory = new HttpTestUser(node);

    assertThat(
            IntStream.range(0, 13)
                .mapToObj(
                    i -> mallory.announce(operator.address(), RecordFactory.fileId(i), 2).status()))
        .endsWith(202, 429);
  }

  @Test
  void retries_of_a_file_do_not_use_up_the_limit() {
    start(Access.OPEN);
    HttpTestUser ada = new HttpTestUser(node);
    Address to = operator.address();
    for (int i = 0; i < 3; i++) {
      assertThat(ada.announce(to, RecordFactory.fileId(1), 150_000).status()).isEqualTo(202);
    }

    assertThat(ada.announce(to, RecordFactory.fileId(2), 40_000).status()).isEqualTo(202);
    assertThat(ada.announce(to, RecordFactory.fileId(3), 40_000).code()).isEqualTo("rate_limited");
  }

  @Test
  void keeping_an_old_file_for_longer_is_no_retry() {
    start(Access.OPEN);
    HttpTestUser mallory = new HttpTestUser(node);
    Address to = operator.address();
    long yesterday = mallory.ts - Hlc.DAY_MS;
    FileRecord old = RecordFactory.file(mallory.address(), to, 1, 150_000, yesterday);
    node.store(List.of(old.withHlc(Hlc.of(yesterday, 0))), Source.REPLICA);

    assertThat(mallory.announce(to, old.fileId(), 150_000).status()).isEqualTo(202);
    assertThat(mallory.announce(to, old.fileId(), 150_000).code()).isEqualTo("rate_limited");
  }

  @Test
  void a_local_node_has_no_such_limit() {
    start(Access.LOCAL);
    assertThat(flood().status()).isEqualTo(202);
  }

  @Test
  void only_the_operator_sees_the_largest_authors() {
    start(Access.OPEN);
    HttpTestUser mallory = new HttpTestUser(node);
    operator.send(mallory.address(), "hello");
    mallory.send(operator.address(), LARGE);

    assertThat(operator.get("/network/storage?limit=1").json().getJsonArray("authors"))
        .containsExactly(
            JsonObject.of(
                "address", mallory.address().toString(), "bytes", 60_512, "standing", "stranger"));
    assertThat(mallory.get("/network/storage").code()).isEqualTo("not_admin");
    assertThat(operator.get("/network/storage?limit=10001").field()).isEqualTo("limit");
    assertThat(operator.get("/network/storage?standing=king").field()).isEqualTo("standing");
  }

  @Test
  void a_blocked_user_loses_the_stream_and_stays_out_after_a_restart_until_unblocked() {
    start(Access.OPEN);
    HttpTestUser mallory = new HttpTestUser(node);
    try (TestStream stream = TestStream.open(mallory, null)) {
      stream.next();
      assertThat(block(operator, mallory.address()).status()).isEqualTo(200);
      assertThat(stream.readToEnd()).contains("removed");
    }
    assertThat(mallory.send(operator.address(), "hello").code()).isEqualTo("blocked");

    node.close();
    start(Access.OPEN);
    mallory = new HttpTestUser(node, mallory.key);
    assertThat(mallory.get("/conversations").code()).isEqualTo("blocked");
    assertThat(operator.get(BLOCKED_USERS).json().getJsonArray("blocked"))
        .containsExactly(mallory.address().toString());
    operator.signed("DELETE", BLOCKED_USERS + "/" + mallory.address(), null);
    assertThat(mallory.send(operator.address(), "hello").status()).isEqualTo(202);
  }

  @Test
  void nobody_else_can_block_and_the_operator_cannot_be_blocked() {
    start(Access.OPEN);
    assertThat(block(new HttpTestUser(node), operator.address()).code()).isEqualTo("not_operator");
    assertThat(block(operator, operator.address()).field()).isEqualTo("address");
    assertThat(operator.signed("POST", BLOCKED_USERS, "{\"address\":\"0x12\"}").field())
        .isEqualTo("address");
  }

  @Test
  void a_damaged_line_of_the_list_does_not_unblock_the_others() throws IOException {
    SigningKey key = SigningKey.random();
    Files.writeString(directory.resolve("blocked"), "0x12\u00e4\n" + key.address() + "\n");
    start(Access.OPEN);
    assertThat(new HttpTestUser(node, key).get("/conversations").code()).isEqualTo("blocked");
  }

  @Test
  void a_low_disk_refuses_large_messages_and_health_says_so() {
    long free = DiskSpace.free(directory).orElseThrow();
    start(
        Access.OPEN,
        OptionsEditor.with(
            StoreOptions.at(directory.resolve("db")), "minFreeDiskBytes", free / 3 * 2));
    Reply refused = operator.send(SigningKey.random().address(), LARGE);
    assertThat(refused.status()).isEqualTo(507);
    assertThat(refused.code()).isEqualTo("disk_low");
    assertThat(operator.announce(RecordFactory.user(1), RecordFactory.fileId(1), 1).code())
        .isEqualTo("disk_low");
    assertThat(operator.send(SigningKey.random().address(), "short").status()).isEqualTo(202);
    assertThat(operator.get("/operator").body()).contains("disk_low");
    assertThat(operator.get("/node").json().getLong("message_days")).isEqualTo(30);
  }

  private void start(Access access) {
    start(access, StoreOptions.at(directory.resolve("db")));
  }

  private void start(Access access, StoreOptions store) {
    node =
        HttpTestNode.withStore(
            store,
            OptionsEditor.with(HttpTestNode.options().withAccess(access), "ipBytesPerDay", 200_000),
            new OperatorOptions(List.of(operatorKey.address()), null, null, null)
                .withBlockedFile(directory.resolve("blocked")));
    operator = new HttpTestUser(node, operatorKey);
  }

  /// The answer to the last of five large messages.
  private Reply flood() {
    return IntStream.range(0, 5)
        .mapToObj(_ -> new HttpTestUser(node).send(operator.address(), LARGE))
        .toList()
        .get(4);
  }

  private static Reply block(HttpTestUser by, Address user) {
    return by.signed("POST", BLOCKED_USERS, JsonObject.of("address", user.toString()).encode());
  }
}
