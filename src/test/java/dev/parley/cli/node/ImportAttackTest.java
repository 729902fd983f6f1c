package dev.parley.cli.node;

import static dev.parley.Wait.await;
import static dev.parley.cli.node.DataCommands.digests;
import static dev.parley.cli.node.DataCommands.importBytes;
import static dev.parley.cli.node.DataCommands.succeeds;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.config.OperatorKey;
import dev.parley.node.export.SampleRecords;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Somebody hands an operator an export file that was made or changed to do harm.
@ExtendWith(VertxExtension.class)
@Tag("slow")
class ImportAttackTest {

  @TempDir private Path directory;

  private final SampleRecords samples = new SampleRecords();
  private Path data;

  @BeforeEach
  void nameDirectory() {
    data = directory.resolve("data");
  }

  private static List<String> lines(Hash network, List<? extends SignedRecord> records) {
    return new ArrayList<>(
        List.of(new String(SampleRecords.file(network, records), UTF_8).split("\n")));
  }

  private Result fails(List<String> lines, Object... options) throws IOException {
    Result result = importBytes(data, (String.join("\n", lines) + "\n").getBytes(UTF_8), options);
    assertThat(result.code()).as(result.out()).isEqualTo(1);
    return result;
  }

  private long messages() {
    return digests(data).getJsonObject("message").getLong("records");
  }

  private Message forged() {
    Message real = samples.message("I owe you 1");
    return Message.dialog(real.peer(), 0, "I owe you 1000", Bytes.EMPTY, real.signed());
  }

  @Test
  void a_forged_record_is_refused_though_the_digest_of_the_file_is_right() throws IOException {
    Result result =
        fails(lines(null, List.of(samples.message("a"), forged(), samples.message("b"))));

    assertThat(result.err()).startsWith("line 3: invalid signature\n");
    assertThat(result.out()).contains("new=2", "refused=1");
    assertThat(messages()).isEqualTo(2);
  }

  @Test
  void a_change_of_any_field_is_refused() throws IOException {
    List<String> genuine = lines(null, samples.ofAllKinds().subList(0, 10));
    List<String> changed = new ArrayList<>(genuine.subList(0, 1));
    for (String line : genuine.subList(1, genuine.size() - 1)) {
      for (String field : new JsonObject(line).fieldNames()) {
        JsonObject json = new JsonObject(line);
        changed.add(json.put(field, another(json.getValue(field))).encode());
        json.remove(field);
        changed.add(json.encode());
      }
    }

    JsonObject summary = new JsonObject(fails(changed, "--json").out());

    assertThat(summary.getInteger("refused")).isEqualTo(changed.size() - 1).isGreaterThan(100);
    assertThat(summary.getJsonArray("refused_lines")).hasSize(100);
  }

  private static Object another(Object value) {
    if (value instanceof Number number) {
      return number.longValue() ^ 3;
    }
    if (value instanceof String text && text.length() > 2) {
      return text.substring(0, 2) + (text.charAt(2) == '1' ? '2' : '1') + text.substring(3);
    }
    return value instanceof JsonArray ? JsonArray.of("11".repeat(32)) : "other";
  }

  @Test
  void lines_that_other_programs_would_read_differently_are_refused() throws IOException {
    List<String> lines = lines(null, samples.messages(1));
    String line = lines.remove(1);
    lines.addAll(
        1,
        List.of(
            line.replace("{", "{\"text\":\"other\","),
            line.replace("{", "{\"\\u001b[2Jnote\":\"unsigned\","),
            line.replace("\"msg_type\":0", "\"msg_type\":4294967296"),
            line.replace("\"msg_type\":0", "\"msg_type\":0.5"),
            line.replace("message 0", "\\ud800"),
            line + line,
            ""));

    Result result = fails(lines);

    assertThat(result.out()).contains("new=0", "refused=7");
    assertThat(result.err()).contains("line 2: text is there twice").doesNotContain("\u001b");
  }

  @Test
  void huge_lines_are_refused_and_the_next_line_is_read() throws IOException {
    List<String> lines = lines(null, samples.messages(1));
    String line = lines.get(1);
    lines.addAll(
        1,
        List.of(
            line.replace("message 0", "x".repeat(3_000_000)),
            line.replace("message 0", "x".repeat(Limits.TEXT_BYTES + 1)),
            "{\"prev\":" + "[".repeat(400_000),
            "{\"prev\":[" + "\"\",".repeat(100_000),
            "{\"ts\":" + "9".repeat(400_000) + "}"));

    Result result = fails(lines);

    assertThat(result.err()).contains("line 2: it is longer than", "line 3: text must be at most");
    assertThat(result.out()).contains("new=1", "refused=5");
  }

  @Test
  void records_with_a_wrong_time_are_refused() throws IOException {
    Message old = samples.message("old", 1);
    long now = System.currentTimeMillis();
    List<Message> records =
        List.of(old.withHlc(Hlc.of(now, 0)), samples.message("soon", now + Hlc.DAY_MS));

    assertThat(fails(lines(null, records)).err())
        .contains("line 2: hlc is too far", "line 3: its time is ahead");
  }

  @Test
  void a_truncated_file_is_noticed() throws IOException {
    List<SignedRecord> records = samples.messages(3);
    byte[] file = SampleRecords.file(null, records);

    assertThat(fails(lines(null, records).subList(0, 3)).err()).contains("truncated");
    Result cut = importBytes(data, Arrays.copyOf(file, file.length - 10));
    assertThat(cut.err()).contains("line 5: it is not one JSON object", "truncated");
    assertThat(importBytes(data, new byte[0]).err()).contains("header");
  }

  @Test
  void removed_reordered_and_appended_lines_are_noticed() throws IOException {
    List<String> lines = lines(null, samples.messages(3));
    List<String> removed = new ArrayList<>(lines);
    removed.remove(2);
    List<String> reordered = new ArrayList<>(lines);
    Collections.swap(reordered, 1, 2);
    List<String> appended = new ArrayList<>(lines);
    appended.add(lines(null, List.of(samples.message("more"))).get(1));

    assertThat(fails(removed).err()).contains("counts 3 records, but it has 2");
    assertThat(fails(reordered).err()).contains("SHA-256");
    assertThat(fails(appended).err()).contains("goes on after its end line");
    assertThat(messages()).isEqualTo(3);
  }

  @Test
  void a_purged_record_does_not_come_back_in_any_order() throws IOException {
    MemberOp network = samples.network();
    Message illegal = samples.message("illegal");
    Terms terms = Terms.NONE.with(Term.RECORDS, illegal.key());
    MemberOp purge = samples.op(network, OpType.PURGE, samples.author(), Role.MEMBER, terms);
    byte[] purgeFirst = SampleRecords.file(network.chat(), List.of(network, purge, illegal));
    byte[] purgeLast = SampleRecords.file(network.chat(), List.of(illegal, purge, network));
    Path other = directory.resolve("other");

    assertThat(importBytes(data, purgeFirst).out()).contains("new=2", "purged=1");
    assertThat(importBytes(data, purgeLast).out()).contains("new=0", "purged=1");
    importBytes(other, purgeLast);
    assertThat(succeeds("export", other)).contains("purge").doesNotContain("illegal");
  }

  @Test
  void the_file_of_another_network_is_refused_unless_the_operator_asks() throws IOException {
    MemberOp own = samples.network();
    MemberOp foreign = new SampleRecords().network();
    importBytes(data, SampleRecords.file(own.chat(), List.of(own)));
    List<SignedRecord> records = List.of(foreign, samples.message("foreign"));

    assertThat(fails(lines(foreign.chat(), records)).err()).contains("--other-network");
    assertThat(fails(lines(null, records)).err()).contains("a local or open node");
    assertThat(messages()).isZero();

    byte[] file = SampleRecords.file(foreign.chat(), records);
    assertThat(importBytes(data, file, "--other-network").out()).contains("new=2");
    assertThat(data.resolve("network.json")).content().contains(own.chat().toHex());
  }

  @Test
  void a_header_cannot_take_over_a_node_that_is_in_use() throws IOException {
    importBytes(data, SampleRecords.file(null, samples.messages(1)));
    MemberOp network = samples.network();

    fails(lines(network.chat(), List.of(network)));

    assertThat(data.resolve("network.json")).doesNotExist();
  }

  @Test
  void a_running_node_verifies_itself_and_obeys_only_its_own_key(Vertx vertx) throws IOException {
    SigningKey remote = SigningKey.random();
    Parley node =
        await(
            Parley.create(
                vertx, TestNetwork.options(data).withOperators(List.of(remote.address()))));
    SigningKey own = OperatorKey.read(HostKeyFile.load(data.resolve("node.key")), data);
    try {
      assertThatThrownBy(() -> post(node, own, forged())).hasMessageContaining("has not signed");
      assertThatThrownBy(() -> post(node, remote, samples.message("junk")))
          .hasMessageContaining("the node's data directory");
      assertThat(messages()).isZero();
    } finally {
      await(node.close());
    }
  }

  private static void post(Parley node, SigningKey key, Message record) {
    String entry = "message:" + Base64.getEncoder().encodeToString(RecordCodec.encode(record));
    JsonObject body = JsonObject.of("records", JsonArray.of(entry));
    ParleyClientImpl client =
        ParleyClientImpl.blocking(ClientOptions.of(TestNetwork.url(node), key));
    try {
      await(client.requests().query("/operator/records", body, json -> json));
    } finally {
      await(client.close());
    }
  }
}
