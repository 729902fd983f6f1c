package dev.parley.node.http.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.FaultyStore;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Strangers try to become the operator of a node that has none.
class OperatorCodeAttackTest {

  @TempDir private Path directory;

  @Test
  void only_the_first_user_who_enters_the_code_becomes_operator() {
    String code;
    HttpTestUser alice;
    try (HttpTestNode node = node()) {
      code = node.operatorCode();
      alice = new HttpTestUser(node);
      Reply before = alice.get("/operator");
      assertThat(before.code()).isEqualTo("not_operator");
      assertThat(before.json().getBoolean("claimable")).isTrue();
      // As people type it.
      String typed =
          code.replace("-", " ").toLowerCase(Locale.ROOT).replace('0', 'o').replace('1', 'l');
      assertThat(enter(alice, typed).json().getBoolean("operator")).isTrue();
      assertThat(alice.get("/operator").status()).isEqualTo(200);
      assertThat(node.operatorCode()).isNull();
      HttpTestUser mallory = new HttpTestUser(node);
      assertThat(enter(mallory, code).code()).isEqualTo("exists");
      assertThat(mallory.get("/operator").json().getBoolean("claimable")).isFalse();
    }
    try (HttpTestNode again = node()) {
      assertThat(again.operatorCode()).isNull();
      assertThat(new HttpTestUser(again, alice.key).get("/operator").status()).isEqualTo(200);
      assertThat(enter(new HttpTestUser(again), code).code()).isEqualTo("exists");
    }
  }

  @Test
  void guessing_ends_after_ten_attempts_whoever_signs_them() {
    try (HttpTestNode node = node()) {
      for (int i = 0; i < Operators.MAX_ATTEMPTS; i++) {
        Reply wrong = enter(new HttpTestUser(node), "0000-0000-000" + i);
        assertThat(wrong.code()).isEqualTo("wrong_code");
      }
      Reply right = enter(new HttpTestUser(node), node.operatorCode());
      assertThat(right.code()).isEqualTo("wrong_code");
      assertThat(right.json().getString("detail")).contains("restart the node", "`operators`");
    }
  }

  @Test
  void a_code_without_a_signature_is_refused() {
    try (HttpTestNode node = node()) {
      String body = new JsonObject().put("code", node.operatorCode()).encode();
      Reply reply = new HttpTestUser(node).call("POST", "/operator/code", body, Map.of());
      assertThat(reply.status()).isEqualTo(401);
      assertThat(node.operatorCode()).isNotNull();
    }
  }

  @Test
  void a_damaged_file_of_the_operator_lets_nobody_in() throws Exception {
    Files.writeString(directory.resolve("operator"), "damaged");
    try (HttpTestNode node = node()) {
      assertThat(node.operatorCode()).isNull();
      assertThat(new HttpTestUser(node).get("/operator").code()).isEqualTo("not_operator");
    }
  }

  private HttpTestNode node() {
    OperatorOptions open =
        new OperatorOptions(List.of(), directory.resolve("operator"), null, null);
    return HttpTestNode.with(new FaultyStore(), HttpTestNode.options(), open);
  }

  private static Reply enter(HttpTestUser user, String code) {
    return user.signed("POST", "/operator/code", new JsonObject().put("code", code).encode());
  }
}
