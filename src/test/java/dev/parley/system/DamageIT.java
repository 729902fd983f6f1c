package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.TestSize;
import dev.parley.Wait;
import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.WriteConcern;
import dev.parley.system.fixtures.ContinuousWriter;
import dev.parley.system.fixtures.DataDirectoryChecks;
import dev.parley.system.fixtures.JarNetwork;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two nodes, one of which has lost a part of its files: it says so, and gets it back.
@Order(1)
@Tag("slow")
@ExpectedErrors("acknowledged records are missing")
class DamageIT {

  private static final int MESSAGES = TestSize.of(400, 2_000);

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient http = HttpClient.newHttpClient();
  private final ContinuousWriter writing =
      new ContinuousWriter(vertx, WriteConcern.COMMITTED, 200, new CountDownLatch(1));
  private JarNetwork network;

  @BeforeEach
  void write() throws Exception {
    network = new JarNetwork(vertx, directory, 2);
    network.start(0);
    network.embed(1);
    await(writing.until(network.url(0), MESSAGES), Wait.LONG);
    network.converged();
  }

  @AfterEach
  void stop() throws Exception {
    network.close();
    await(vertx.close());
  }

  @Test
  void a_node_that_lost_its_log_warns_until_a_peer_has_restored_everything() throws Exception {
    network.kill(0);
    network.terminate(1);
    delete(database(), ".log");

    network.start(0);
    HttpResponse<String> ready = get("/health/ready");
    assertThat(ready.statusCode()).isEqualTo(200);
    assertThat(ready.body()).contains("records_missing");
    assertThat(network.node(0).metrics()).contains("parley_warnings{code=\"records_missing\"} 1.0");
    assertThat(lacksRecords()).isTrue();
    String missing = "acknowledged records are missing";
    assertThat(network.node(0).log()).contains(missing);
    assertThat(run("stats", "--node", network.url(0).toString()).out()).contains(missing);
    Result verified = run("verify", "--data", network.data(0).toString());
    assertThat(verified.code()).isEqualTo(1);
    assertThat(verified.out()).contains("acknowledged records are missing");

    network.embed(1);
    await()
        .pollInterval(Duration.ofSeconds(1))
        .atMost(Duration.ofMinutes(2))
        .until(() -> !lacksRecords());
    writing.requireAllOn(network.url(0));
    network.terminateAll();
    DataDirectoryChecks.assertSound(network.data(0));
  }

  @Test
  void a_damaged_table_is_repaired_and_its_records_come_back() throws Exception {
    assertThat(repair().err()).contains("stop it first");
    network.terminateAll();
    Path largest = largestTable();
    byte[] bytes = Files.readAllBytes(largest);
    Arrays.fill(bytes, bytes.length / 3, bytes.length / 2, (byte) 0x55);
    Files.write(largest, bytes);
    Files.delete(database().resolve("CURRENT"));

    Result repaired = repair();
    assertThat(repaired.code()).as(repaired.err()).isZero();
    assertThat(repaired.out())
        .contains("damaged: " + largest.getFileName())
        .contains("rescued: message=")
        .contains("db.damaged-1");

    network.start(0);
    network.embed(1);
    await()
        .pollInterval(Duration.ofSeconds(1))
        .atMost(Duration.ofMinutes(2))
        .until(() -> !lacksRecords());
    writing.requireAllOn(network.url(0));
    network.terminateAll();
    DataDirectoryChecks.assertSound(network.data(0));
  }

  private Result repair() {
    return run("repair", "--data", network.data(0).toString());
  }

  private static Result run(String... words) {
    return new InProcessCli().run(words);
  }

  private Path database() {
    return network.data(0).resolve("db");
  }

  private static void delete(Path directory, String ending) throws IOException {
    for (Path file : list(directory)) {
      if (file.toString().endsWith(ending)) {
        Files.delete(file);
      }
    }
  }

  private Path largestTable() throws IOException {
    return list(database()).stream()
        .filter(file -> file.toString().endsWith(".sst"))
        .max(Comparator.comparingLong(file -> file.toFile().length()))
        .get();
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  private boolean lacksRecords() throws Exception {
    return get("/node").body().contains("records_missing");
  }

  private HttpResponse<String> get(String path) throws Exception {
    URI uri = network.url(0).resolve(path);
    return http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }
}
