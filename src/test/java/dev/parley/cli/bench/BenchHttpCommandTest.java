package dev.parley.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.ClientTestNode;
import dev.parley.node.http.server.RateLimit;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class BenchHttpCommandTest {

  @TempDir static Path data;

  private static ClientTestNode node;

  @BeforeAll
  static void start() {
    node = ClientTestNode.start(data);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Result bench(ClientTestNode target, String... words) {
    List<String> all = new ArrayList<>(List.of("bench", "http", "--seconds", "1"));
    all.addAll(List.of("--warmup", "0", "--connections", "4"));
    all.addAll(List.of("--node", target.url().toString()));
    all.addAll(List.of(words));
    if (!all.contains("--users")) {
      all.addAll(List.of("--users", "20"));
    }
    if (!all.contains("--chats")) {
      all.addAll(List.of("--chats", "10"));
    }
    return new InProcessCli().run(all.toArray(String[]::new));
  }

  private static JsonObject measured(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--json");
    Result result = bench(node, all.toArray(String[]::new));
    assertThat(result.code()).as(result.err()).isZero();
    return run(result, 0);
  }

  private static JsonObject run(Result result, int index) {
    return new JsonObject(result.out()).getJsonArray("runs").getJsonObject(index);
  }

  private static long answers(JsonObject report, String status) {
    assertThat(report.getJsonObject("statuses").fieldNames()).containsExactly(status);
    return report.getJsonObject("statuses").getLong(status);
  }

  @Test
  void accepted_writes_are_counted() {
    JsonObject report = measured("--mode", "writes");
    assertThat(answers(report, "202")).isPositive();
    assertThat(report.getJsonObject("requests_per_second").fieldNames())
        .contains("median", "min", "max");
  }

  @Test
  void several_rates_are_measured_in_turn() {
    Result result = bench(node, "--wait", "committed", "--rate", "20,50", "--json");
    assertThat(answers(run(result, 0), "201")).isEqualTo(20);
    assertThat(answers(run(result, 1), "201")).isEqualTo(50);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--rate=-1", "--rate=1,,2", "--rate=fast"})
  void an_invalid_rate_is_a_usage_error(String rate) {
    assertThat(bench(node, rate).code()).isEqualTo(2);
  }

  @Test
  void a_second_run_sends_to_the_groups_of_the_first() {
    for (int run = 0; run < 2; run++) {
      assertThat(answers(measured("--seed", "2", "--rate", "100"), "202")).isEqualTo(100);
    }
  }

  @Test
  void an_encoding_that_is_no_header_value_is_a_usage_error() {
    assertThat(bench(node, "--accept-encoding", "gzip\r\nX: y").code()).isEqualTo(2);
  }

  @Test
  void reads_find_the_prefilled_messages() {
    JsonObject report = measured("--mode", "reads", "--rate", "100");
    assertThat(answers(report, "200")).isPositive();
    assertThat(report.getLong("mean_body_bytes")).isGreaterThan(50 * 256);
  }

  @Test
  void mixed_load_reads_and_writes() {
    JsonObject report = measured("--mode", "mixed", "--prefill", "0", "--rate", "200");
    assertThat(report.getJsonObject("statuses").fieldNames()).containsExactly("200", "202");
  }

  @Test
  void an_inbox_has_five_hundred_lines() {
    JsonObject report = measured("--mode", "inbox", "--users", "501", "--rate", "20");
    assertThat(answers(report, "200")).isPositive();
    assertThat(report.getLong("mean_body_bytes")).isGreaterThan(500 * 100);
  }

  @Test
  void the_default_output_is_a_table() {
    Result result = bench(node, "--rate", "20");
    assertThat(result.out())
        .contains("machine ", "command ", "throughput ", "p99.9 ", "{202=", "node CPU ");
  }

  @Test
  void refused_requests_are_reported_instead_of_a_rate(@TempDir Path other) {
    try (ClientTestNode limited = ClientTestNode.limited(other, new RateLimit(5, 5))) {
      Result result = bench(limited, "--chats", "4", "--rate", "200");
      assertThat(result.code()).isEqualTo(1);
      assertThat(result.out()).contains("429 rate_limited: ").doesNotContain("throughput", "p99");
      assertThat(result.err()).contains("PARLEY_HTTP_LIMITS_IP_RATE=0");
    }
  }

  @Test
  void refused_requests_fail_a_json_report_too(@TempDir Path other) {
    try (ClientTestNode limited = ClientTestNode.limited(other, new RateLimit(5, 5))) {
      Result result = bench(limited, "--chats", "4", "--rate", "200", "--json");
      assertThat(result.code()).isEqualTo(1);
      assertThat(run(result, 0).fieldNames()).containsExactly("rate", "statuses", "failures");
      assertThat(run(result, 0).getJsonObject("failures").getLong("429 rate_limited")).isPositive();
    }
  }

  @Test
  void an_impossible_plan_is_a_usage_error() {
    Result result = bench(node, "--mode", "inbox");
    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).contains("--users above 500").hasLineCount(1);
  }
}
