package dev.parley.cli.node;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.cli.node.DataCommands.importBytes;
import static dev.parley.cli.node.DataCommands.run;
import static dev.parley.cli.node.DataCommands.succeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.node.MessageWithCursor;
import dev.parley.node.MissedMessagesException;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.export.SampleRecords;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
@Tag("slow")
class ExportFollowTest {

  private final SampleRecords samples = new SampleRecords();
  private final SigningKey remoteOperator = SigningKey.random();
  private final List<Following> commands = new ArrayList<>();

  @TempDir private Path directory;
  private Path data;
  private Parley node;

  /// The command, in a thread of its own.
  private final class Following {

    private final StringWriter out = new StringWriter();
    private final Thread thread;

    Following(String... more) {
      String[] words =
          Stream.concat(Stream.of("export", "--data=" + data, "--follow"), Stream.of(more))
              .toArray(String[]::new);
      thread =
          new Thread(
              () -> new InProcessCli().run(new BufferedReader(Reader.nullReader()), out, words));
      thread.start();
      commands.add(this);
    }

    /// Waits until a cursor follows that many different records, and returns all lines to it.
    List<String> linesWith(int records) {
      return await()
          .atMost(Duration.ofMinutes(2))
          .until(
              this::lines,
              lines ->
                  !lines.isEmpty()
                      && isCursor(lines.getLast())
                      && recordsOf(lines).stream().distinct().count() >= records);
    }

    private List<String> lines() {
      String text = out.toString();
      return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    void stop() throws InterruptedException {
      while (thread.isAlive()) {
        thread.interrupt();
        thread.join(100);
      }
    }
  }

  private static boolean isCursor(String line) {
    return line.startsWith("{\"type\":\"cursor\"");
  }

  private static List<String> recordsOf(List<String> lines) {
    return lines.stream().filter(line -> !isCursor(line)).toList();
  }

  private static String cursorOf(List<String> lines) {
    return new JsonObject(lines.getLast()).getString("cursor");
  }

  @BeforeEach
  void start(Vertx vertx) {
    data = directory.resolve("data");
    List<Address> operators = List.of(remoteOperator.address());
    node = await(Parley.create(vertx, TestNetwork.options(data).withOperators(operators)));
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Following command : commands) {
      command.stop();
    }
    await(node.close());
  }

  private void store(List<? extends SignedRecord> records) throws IOException {
    assertThat(importBytes(data, SampleRecords.file(null, records)).out())
        .startsWith("new=" + records.size() + " ");
  }

  /// The lines with records of a whole export.
  private List<String> exported() {
    List<String> lines = succeeds("export", data).lines().toList();
    return lines.subList(1, lines.size() - 1);
  }

  @Test
  void writes_the_stored_records_and_then_new_ones_of_every_kind() throws IOException {
    store(samples.messages(3));
    Following command = new Following();
    assertThat(recordsOf(command.linesWith(3))).isEqualTo(exported());

    List<SignedRecord> all = samples.ofAllKinds();
    store(all);

    assertThat(recordsOf(command.linesWith(3 + all.size()))).hasSameElementsAs(exported());
  }

  @Test
  void writes_records_of_which_no_client_is_told() throws IOException {
    Following command = new Following();
    command.linesWith(0);
    List<SignedRecord> all = samples.ofAllKinds();

    // Without the op that creates the group, its other ops and its messages wait.
    store(all.subList(1, all.size()));

    assertThat(recordsOf(command.linesWith(all.size() - 1))).hasSameElementsAs(exported());
  }

  @Test
  void goes_on_after_a_cursor_over_several_pages() throws Exception {
    store(samples.messages(2));
    Following first = new Following();
    List<String> before = first.linesWith(2);
    first.stop();
    store(samples.messages(2_100));

    List<String> after = new Following("--after", cursorOf(before)).linesWith(2_100);

    assertThat(after).filteredOn(ExportFollowTest::isCursor).hasSize(2);
    assertThat(Stream.concat(recordsOf(before).stream(), recordsOf(after).stream()).sorted())
        .isEqualTo(exported().stream().sorted().toList());
  }

  @Test
  void shares_its_cursor_with_an_embedding_application_until_a_restore(Vertx vertx)
      throws Exception {
    store(samples.messages(2));
    Following first = new Following();
    String cursor = cursorOf(first.linesWith(2));
    first.stop();
    store(samples.messages(1));

    MessageWithCursor third = await(nextAfter(cursor));
    store(samples.messages(1));
    Following second = new Following("--after", third.cursor());
    assertThat(recordsOf(second.linesWith(1)))
        .hasSize(1)
        .noneMatch(line -> line.contains(third.message().key().toHex()));
    second.stop();

    await(node.close());
    String backups = directory.resolve("backups").toString();
    Path restored = directory.resolve("restored");
    assertThat(new InProcessCli().run("backup", "--data=" + data, "--to", backups).code()).isZero();
    assertThat(new InProcessCli().run("restore", "--from", backups, "--data=" + restored).code())
        .isZero();
    node = await(Parley.create(vertx, TestNetwork.options(restored)));
    assertThat(failure(nextAfter(cursor))).isInstanceOf(MissedMessagesException.class);
  }

  private Future<MessageWithCursor> nextAfter(String cursor) {
    return Future.future(
        next -> node.committed(cursor).exceptionHandler(next::tryFail).handler(next::tryComplete));
  }

  @Test
  void waits_for_a_node_that_restarts_on_another_port(Vertx vertx) throws IOException {
    Following command = new Following();
    store(samples.messages(1));
    command.linesWith(1);

    await(node.close());
    store(samples.messages(2));
    start(vertx);

    assertThat(recordsOf(command.linesWith(3))).containsExactlyInAnyOrderElementsOf(exported());
  }

  @Test
  void a_cursor_of_another_database_fails_and_says_what_to_do() {
    for (String cursor : List.of("0-00000000", "99-00000000")) {
      Result result = run("export", data, "--follow", "--after", cursor);

      assertThat(result.code()).isEqualTo(1);
      assertThat(result.out()).isEmpty();
      assertThat(result.err()).contains("begin again without --after");
    }
  }

  @Test
  void incompatible_options_are_wrong_usage() {
    assertThat(run("export", data, "--after", "0-00000000").code()).isEqualTo(2);
    assertThat(run("export", data, "--follow", "--after", "1&x=2").code()).isEqualTo(2);
    assertThat(run("export", data, "--follow", "--to", directory.resolve("x")).code()).isEqualTo(2);
  }

  @Test
  void only_the_key_of_the_node_gets_the_records_of_all_users() {
    String path = "/operator/records?after=" + cursorOf(new Following().linesWith(0));

    assertThatThrownBy(() -> get(SigningKey.random(), path)).hasMessageContaining("not_operator");
    assertThatThrownBy(() -> get(remoteOperator, path))
        .hasMessageContaining("the node's data directory");
  }

  private void get(SigningKey key, String path) {
    ParleyClientImpl client =
        ParleyClientImpl.blocking(ClientOptions.of(TestNetwork.url(node), key));
    try {
      await(client.requests().get(path, json -> json));
    } finally {
      await(client.close());
    }
  }
}
