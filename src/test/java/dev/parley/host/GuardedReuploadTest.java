package dev.parley.host;

import static dev.parley.Wait.await;
import static dev.parley.protocol.Role.ADMIN;
import static dev.parley.protocol.Role.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.content.Draft;
import dev.parley.client.network.NetworkClient;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The node is rolled back to before some records. To the node they are then new, just like those
/// that a thief signs with a stolen key.
class GuardedReuploadTest {

  private static TestHost test;
  private static List<JsonObject> roster;
  private static List<JsonObject> applicationsGroup;
  private static List<JsonObject> annasGroup;
  private static List<JsonObject> listedGroup;
  private static List<JsonObject> annasDelete;
  private static List<JsonObject> renewal;
  private static List<JsonObject> changedByModerator;

  @BeforeAll
  static void loseRecords(@TempDir Path directory) throws IOException {
    Path data = directory.resolve("data");
    Path backup = directory.resolve("backup");
    Hash moderated;
    try (TestHost before = new TestHost(data)) {
      before.put("anna", "mallory");
      moderated = before.group(Map.of("anna", MEMBER, "mallory", ADMIN));
    }
    TestHost.copy(data, backup);
    try (TestHost lost = new TestHost(data)) {
      ParleyClientImpl mallory = lost.client("mallory");
      ChatClientImpl anna = lost.device("anna");
      lost.put("ben");
      await(lost.host.remove("ben", false));
      roster = ops(mallory, lost.node.networkId());
      applicationsGroup = ops(mallory, lost.group(Map.of("mallory", MEMBER)));
      annasGroup =
          ops(
              mallory,
              await(anna.groups().create(ChatKind.GROUP, "Hers", Map.of(mallory.address(), ADMIN)))
                  .chat());
      Hash listed =
          await(NetworkClient.of(mallory).createListed(ChatKind.GROUP, "Open", true, false)).chat();
      await(anna.network().joinListed(listed));
      listedGroup = ops(mallory, listed);
      Recipient group = new Recipient.Group(moderated);
      await(anna.delete(group, List.of(await(anna.send(group, "oops")).receipt().key())));
      annasDelete = list(mallory, group.path() + "/messages?limit=1", "messages");
      // The node's own port has no guard, so it stands in for a modified client that signs offline.
      ParleyClientImpl unguarded =
          lost.client(
              URI.create("http://127.0.0.1:" + lost.node.httpPort()),
              lost.account("mallory").key());
      await(unguarded.send(group, Draft.of("{}", 20, Bytes.EMPTY), WriteConcern.COMMITTED));
      renewal = list(mallory, group.path() + "/messages?limit=1", "messages");
      Hash managed = lost.group(Map.of("mallory", ADMIN));
      await(unguarded.groups().add(managed, anna.address(), MEMBER));
      changedByModerator = ops(mallory, managed);
    }
    test = new TestHost(backup);
  }

  @AfterAll
  static void stop() {
    test.close();
  }

  private static List<JsonObject> list(ParleyClientImpl client, String path, String field) {
    return await(client.requests().get(path, json -> json.getJsonArray(field))).stream()
        .map(JsonObject.class::cast)
        .toList();
  }

  private static List<JsonObject> ops(ParleyClientImpl client, Hash chat) {
    return list(client, "/groups/" + chat + "/ops", "ops").stream()
        .map(op -> op.put("chat_id", chat.toHex()))
        .toList();
  }

  /// Returns for each record the code of its refusal, or else its status.
  private static List<String> reupload(String id, String kind, List<JsonObject> records) {
    JsonObject body = JsonObject.of(kind, new JsonArray(records));
    return await(
            test.client(id)
                .requests()
                .query("/records", body, json -> json.getJsonArray("results")))
        .stream()
        .map(JsonObject.class::cast)
        .map(result -> result.getString("code", result.getString("status")))
        .toList();
  }

  @Test
  void a_users_ops_return_only_in_her_own_session() {
    assertThat(reupload("mallory", "ops", annasGroup)).containsOnly("user_mismatch");
    assertThat(reupload("anna", "ops", annasGroup)).containsOnly("accepted");
  }

  @Test
  void not_even_the_admin_of_a_group_can_upload_another_users_delete() {
    assertThat(reupload("mallory", "messages", annasDelete)).containsExactly("user_mismatch");
    assertThat(reupload("anna", "messages", annasDelete)).containsExactly("accepted");
  }

  @Test
  void any_member_brings_back_the_ops_of_the_application() {
    assertThat(reupload("mallory", "ops", applicationsGroup)).containsOnly("accepted");
    assertThat(reupload("mallory", "ops", roster)).endsWith("accepted", "accepted");
    assertThat(test.isRemoved("ben")).isTrue();
  }

  @Test
  void the_ops_of_a_listed_group_pass_except_another_users_join() {
    List<String> results = reupload("mallory", "ops", listedGroup);

    assertThat(results.subList(0, results.size() - 1)).containsOnly("accepted");
    assertThat(results.getLast()).isEqualTo("user_mismatch");
  }

  @Test
  void a_user_cannot_upload_his_own_renewal_or_change_of_the_applications_members() {
    assertThat(reupload("mallory", "messages", renewal)).containsExactly("user_mismatch");
    assertThat(reupload("mallory", "ops", List.of(changedByModerator.getLast())))
        .as("before another request restores the group")
        .containsExactly("user_mismatch");
    assertThat(reupload("mallory", "ops", changedByModerator))
        .endsWith("accepted", "user_mismatch");
  }
}
