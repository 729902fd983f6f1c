package dev.parley.cli.node;

import static dev.parley.Wait.await;
import static dev.parley.cli.node.DataCommands.digests;
import static dev.parley.cli.node.DataCommands.importBytes;
import static dev.parley.cli.node.DataCommands.run;
import static dev.parley.cli.node.DataCommands.succeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.SecretFile;
import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.export.SampleRecords;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.Store;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
@Tag("slow")
class ExportImportTest {

  @TempDir private Path directory;

  private final SampleRecords samples = new SampleRecords();

  private Path filled(List<SignedRecord> records) {
    Path data = directory.resolve("source");
    try (InlineStore store = open(data)) {
      assertThat(store.apply(records, Source.REPLICA).committed()).hasSameSizeAs(records);
    }
    return data;
  }

  private static InlineStore open(Path data) {
    return Store.open(NodeOptions.storeIn(data), InstantSource.system()).inline();
  }

  private Path export(Path data) {
    Path file = directory.resolve("export.jsonl");
    succeeds("export", data, "--to", file);
    return file;
  }

  @Test
  void all_kinds_of_records_survive_a_round_trip() throws IOException {
    List<SignedRecord> records = samples.ofAllKinds();
    assertThat(records).map(SignedRecord::domain).contains(Domain.values());
    Path source = filled(records);
    Path file = export(source);
    Path copy = directory.resolve("copy");

    assertThat(succeeds("import", copy, "--from", file))
        .isEqualTo("new=14 known=0 expired=0 purged=0 refused=0\n");

    assertThat(digests(copy)).isEqualTo(digests(source));
    succeeds("verify", copy, "--signatures");
    assertThat(SecretFile.isOpenToOthers(file)).isFalse();
    assertThat(succeeds("import", copy, "--from", file, "--json"))
        .startsWith("{\"new\":0,\"known\":14,");
  }

  @Test
  void standard_output_has_the_file_and_nothing_else() throws IOException {
    Path source = filled(samples.ofAllKinds());
    Path file = directory.resolve("printed.jsonl");

    Result result =
        new InProcessCli().runInto(file.toFile(), "export", "--data=" + source, "--json");

    assertThat(new JsonObject(result.err()).getInteger("records")).isEqualTo(14);
    succeeds("import", directory.resolve("copy"), "--from", file);
  }

  @Test
  void export_replaces_no_file_of_the_node() throws IOException {
    Path source = filled(samples.messages(1));
    Path key = Files.writeString(source.resolve("node.key"), "key");
    Path link = Files.createSymbolicLink(directory.resolve("link"), source);

    assertThat(run("export", source, "--to", link.resolve("node.key")).err())
        .contains("inside of the data directory");
    assertThat(key).hasContent("key");
  }

  @Test
  void export_fails_if_a_damaged_log_hides_acknowledged_records() throws IOException {
    Path data = directory.resolve("source");
    try (InlineStore store = open(data);
        var logs = Files.newDirectoryStream(NodeOptions.database(data), "*.log")) {
      store.apply(samples.messages(3), Source.REPLICA);
      for (Path log : logs) {
        Files.write(log, new byte[100]);
      }

      Result result = run("export", data);

      assertThat(result.code()).isOne();
      assertThat(result.err()).contains("lacks writes");
    }
  }

  @Test
  void export_fails_without_a_database_or_a_place_for_the_file() {
    Path source = filled(samples.messages(1));

    assertThat(run("export", directory.resolve("typo")).err()).contains("there is no database");
    assertThat(run("export", source, "--to", directory).err()).contains("not a regular file");
    assertThat(run("export", source, "--to", directory.resolve("no/file")).err())
        .contains("cannot write");
    assertThat(directory.resolve("typo")).doesNotExist();
  }

  @Test
  void old_messages_count_as_expired_unless_the_node_keeps_them() throws IOException {
    long old = System.currentTimeMillis() - Duration.ofDays(40).toMillis();
    byte[] file = SampleRecords.file(null, List.of(samples.message("old", old)));
    Path data = directory.resolve("data");

    Result expired = importBytes(data, file);

    assertThat(expired.out()).contains("new=0", "expired=1");
    assertThat(expired.code()).isZero();
    assertThat(importWithRetention("90", data, file).out()).contains("new=1");
  }

  @Test
  void a_mistake_in_the_settings_stops_an_import_before_it_begins() throws IOException {
    Path data = directory.resolve("data");

    Result refused = importWithRetention("ninety", data, SampleRecords.file(null, List.of()));

    assertThat(refused.code()).isOne();
    assertThat(refused.err()).hasLineCount(1).contains("store.retention_days = ninety");
    assertThat(data).doesNotExist();
  }

  private Result importWithRetention(String days, Path data, byte[] file) throws IOException {
    Path from = Files.write(directory.resolve("old.jsonl"), file);
    return new InProcessCli()
        .environment("PARLEY_STORE_RETENTION_DAYS", days)
        .run("import", "--data", data.toString(), "--from", from.toString());
  }

  @Test
  void the_roster_decides_which_messages_of_the_same_file_have_expired() throws IOException {
    MemberOp network = samples.network();
    Terms forEver = Terms.NONE.with(Term.MESSAGE_DAYS, 0);
    MemberOp configure =
        samples.op(network, OpType.CONFIGURE, samples.author(), Role.MEMBER, forEver);
    long old = System.currentTimeMillis() - Duration.ofDays(400).toMillis();
    List<SignedRecord> records = List.of(network, configure, samples.message("old", old));

    assertThat(
            importBytes(directory.resolve("a"), SampleRecords.file(network.chat(), records)).out())
        .contains("new=3");
    List<SignedRecord> byDefault = List.of(network, records.get(2));
    assertThat(
            importBytes(directory.resolve("b"), SampleRecords.file(network.chat(), byDefault))
                .out())
        .contains("expired=1");
  }

  @Test
  void a_running_node_imports_and_exports(Vertx vertx) throws IOException {
    List<SignedRecord> records = new ArrayList<>(samples.ofAllKinds());
    records.addAll(samples.messages(1_100));
    Path source = filled(records);
    records.add(samples.message("old", 1));
    Path data = directory.resolve("running");
    Parley node = await(Parley.create(vertx, TestNetwork.options(data)));
    try {
      assertThat(importBytes(data, SampleRecords.file(null, records)).out())
          .isEqualTo("new=1114 known=0 expired=1 purged=0 refused=0\n");

      assertThat(digests(data)).isEqualTo(digests(source));
      assertThat(succeeds("import", data, "--from", export(data))).contains("new=0 known=1114");
    } finally {
      await(node.close());
    }
  }

  @Test
  void import_says_so_if_something_else_has_the_directory_open() throws IOException {
    Path data = directory.resolve("data");
    Files.createDirectory(data);
    InlineStore other = open(data);
    try {
      Result result = importBytes(data, SampleRecords.file(null, samples.messages(1)));

      assertThat(result.err()).contains("is in use by a process");
      assertThat(result.code()).isEqualTo(1);
    } finally {
      other.close();
    }
  }

  @Test
  void a_private_network_moves_with_the_key_of_its_node(Vertx vertx) throws IOException {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      SigningKey ada = network.addPerson(Role.MEMBER);
      write(network.client(network.first(), ada));
      network.stop("first");
      Path moved = Files.createDirectory(network.data("moved"));
      Files.copy(network.data("first").resolve("node.key"), moved.resolve("node.key"));

      succeeds("import", moved, "--from", export(network.data("first")));

      assertThat(digests(moved)).isEqualTo(digests(network.data("first")));
      Parley node = network.start("moved");
      assertThat(node.networkId()).isEqualTo(network.id());
      write(network.client(node, ada));
      assertThatThrownBy(() -> write(network.client(node, SigningKey.random())))
          .hasMessageContaining("not_invited");
    }
  }

  @Test
  void without_that_key_the_root_key_adds_the_new_node(Vertx vertx) {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      SigningKey ada = network.addPerson(Role.MEMBER);
      Path moved = network.data("moved");
      Result imported = run("import", moved, "--from", export(network.data("first")));
      network.stop("first");
      assertThat(imported.err()).contains("node.key", "parley network add");

      Parley node = network.start("moved");
      Path root = network.data("first").resolve("root.key");
      succeeds("network", moved, "--root-key", root, "add", node.peerId());

      await().ignoreExceptions().untilAsserted(() -> write(network.client(node, ada)));
    }
  }

  private void write(ParleyClient client) {
    await(
        client.send(new Recipient.Peer(samples.author()), Draft.text("hi"), WriteConcern.ACCEPTED));
  }
}
