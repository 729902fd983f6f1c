package dev.parley.host;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ApiException;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.content.Draft;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.NetworkClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.node.http.request.Endpoint;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Mallory has Anna's keys and a session of his own, but not hers.
class SessionGuardTest {

  private static final String[] OWN_SCRIPT = {
    "Sec-Fetch-Site", "same-origin", "Sec-Fetch-Mode", "cors", "Sec-Fetch-Dest", "empty"
  };

  private static TestHost test;
  private static HttpClient http;
  private static SigningKey annasKey;
  private static URI mallorys;

  @BeforeAll
  static void start(@TempDir Path data) {
    test = new TestHost(data);
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    test.put("anna", "mallory");
    annasKey = test.account("anna").key();
    mallorys = test.sessionOf("mallory");
  }

  @AfterAll
  static void stop() {
    http.shutdownNow();
    test.close();
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) {
    return await(http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()));
  }

  private static HttpRequest.Builder get(URI base, String path) {
    return HttpRequest.newBuilder(base.resolve(path));
  }

  private static HttpRequest.Builder signed(
      URI base, SigningKey key, String method, String path, String body) {
    long ts = System.currentTimeMillis();
    String node = test.node.peerId().toString();
    byte[] text =
        SigningString.ofRequest(
            method, path, key.address(), ts, node, body.getBytes(StandardCharsets.UTF_8));
    return get(base, path.substring(1))
        .method(method, HttpRequest.BodyPublishers.ofString(body))
        .header(
            "Content-Type",
            path.startsWith("/files/") ? "application/octet-stream" : "application/json")
        .header("X-User", key.address().toString())
        .header("X-Ts", Long.toString(ts))
        .header("X-Node", node)
        .header("X-Sig", key.sign(SigningString.PLAIN, text).toHex())
        .header("X-Sig-Version", "1");
  }

  /// The web client takes only a 401 without the node's headers for a logout.
  private static void assertAsksForLogin(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(401);
    assertThat(response.headers().map()).doesNotContainKeys("x-date", "www-authenticate");
  }

  private static ApiException refusal(Future<?> call) {
    return (ApiException) failure(call);
  }

  static Stream<Endpoint> signedRequests() {
    return Stream.of(Endpoint.values())
        .filter(endpoint -> endpoint.access() == Endpoint.Access.REQUEST)
        .filter(endpoint -> endpoint != Endpoint.INVITATION && endpoint != Endpoint.JOIN);
  }

  @ParameterizedTest
  @MethodSource("signedRequests")
  void no_request_passes_with_another_users_key(Endpoint endpoint) {
    String path = endpoint.template().replaceAll("\\{\\w+}", "0");
    String body = endpoint.acceptsBody() ? "{}" : "";

    assertAsksForLogin(send(signed(mallorys, annasKey, endpoint.method().name(), path, body)));
  }

  @Test
  void no_record_passes_with_another_users_key_or_without_a_session() {
    Recipient mallory = test.peer("mallory");
    for (URI url : List.of(mallorys, test.sessionOf(null))) {
      ParleyClientImpl thief = test.client(url, annasKey);

      assertThat(
              List.of(
                  thief.send(mallory, Draft.text("forged"), WriteConcern.COMMITTED),
                  thief.putFile(mallory, test.node.networkId(), 1),
                  thief.markRead(mallory, 1),
                  thief.putIdentity(test.account("anna").secret(), 0)))
          .allSatisfy(call -> assertThat(failure(call)).hasMessageContaining("401"));
    }
    assertThat(await(test.client("anna").messages(mallory, MessageFilter.latest(1))).messages())
        .isEmpty();
  }

  @Test
  void a_second_header_with_the_sessions_address_does_not_help() {
    HttpRequest.Builder request = signed(mallorys, annasKey, "GET", "/conversations", "");

    assertAsksForLogin(send(request.header("X-User", test.host.address("mallory").toString())));
  }

  @Test
  void a_user_cannot_leave_the_network() {
    NetworkClient annas = NetworkClient.of(test.client("anna"));

    assertThat(refusal(annas.deleteAccount()).code()).isEqualTo("not_admin");
    assertThat(await(annas.isPerson(annasKey.address()))).isTrue();
  }

  @Test
  void a_moderator_can_rename_the_applications_group_but_not_change_its_members() {
    Hash group = test.group(Map.of("anna", Role.MEMBER, "mallory", Role.ADMIN));
    GroupClientImpl groups = test.client("mallory").groups();
    Address other = SigningKey.random().address();

    await(groups.setTitle(group, "Class 5c"));

    assertThat(
            List.of(
                groups.add(group, other, Role.MEMBER),
                groups.remove(group, annasKey.address()),
                groups.leave(group),
                LinkClient.of(test.client("mallory")).forGroup(group, LinkOptions.NODE)))
        .allSatisfy(call -> assertThat(refusal(call).code()).isEqualTo("not_admin"));
    List<Hash> heads = await(groups.members(group, 1, null)).heads();
    Address self = test.host.address("mallory");
    Future<?> left =
        test.client("mallory")
            .requests()
            .write(
                "DELETE",
                "/groups/" + group + "/membership?prev=" + heads.getFirst(),
                signed ->
                    MemberOp.of(
                        group,
                        self,
                        OpType.REMOVE,
                        Role.MEMBER,
                        ChatKind.GROUP,
                        Bytes.EMPTY,
                        "",
                        heads,
                        signed),
                null,
                (json, _) -> json);
    assertThat(refusal(left).code()).isEqualTo("not_admin");
  }

  @Test
  void a_user_manages_his_own_group_even_if_the_application_is_in_it() {
    GroupClientImpl groups = test.client("mallory").groups();
    Hash group =
        await(groups.create(ChatKind.GROUP, "His", Map.of(test.host.chat().address(), Role.ADMIN)))
            .chat();

    await(groups.add(group, annasKey.address(), Role.MEMBER));
    await(test.client("anna").groups().leave(group));

    assertThat(await(groups.members(group, 10, null)).members()).hasSize(2);
  }

  @Test
  void no_renewal_can_carry_a_text_that_a_stolen_key_has_signed() {
    ParleyClientImpl mallory = test.client("mallory");
    Recipient group =
        new Recipient.Group(await(mallory.groups().create(ChatKind.GROUP, "His")).chat());

    Future<?> sent = mallory.send(group, Draft.of("{}", 20, Bytes.EMPTY), WriteConcern.COMMITTED);

    assertThat(refusal(sent).code()).isEqualTo("not_admin");
  }

  @Test
  void only_a_link_for_nodes_can_be_previewed() {
    ParleyClientImpl stranger = test.client(test.sessionOf(null), SigningKey.random());
    JoinLink forPeople =
        await(((ChatClientImpl) test.host.chat()).links().forNetwork(LinkOptions.NODE)).link();

    assertThat(await(LinkClient.of(stranger).look(await(test.host.inviteNode()))).forNodes())
        .isTrue();
    assertThat(send(signed(mallorys, forPeople.key(), "GET", "/invitation", "")).statusCode())
        .isEqualTo(403);
  }

  @Test
  void a_user_cannot_join_by_a_link_even_in_her_own_session() {
    ChatClientImpl mallory = test.device("mallory");
    Hash group = await(mallory.groups().create(ChatKind.GROUP, "Trap")).chat();
    JoinLink link = await(mallory.invite(group, 1, Duration.ofDays(1)));
    JsonObject op =
        JsonObject.of(
            "chat_id", group.toHex(),
            "kind", "group",
            "prev", JsonArray.of(group.toHex()),
            "ts", System.currentTimeMillis(),
            "sig", link.key().sign(SigningString.PLAIN, new byte[1]).toHex());
    String body =
        JsonObject.of("invitation", link.key().address().toString(), "ops", JsonArray.of(op))
            .encode();

    HttpResponse<String> response =
        send(signed(test.sessionOf("anna"), annasKey, "POST", "/join", body));

    assertThat(response.statusCode()).isEqualTo(403);
    assertThat(response.body()).contains("people join through the application");
  }

  @Test
  void only_a_script_of_the_own_origin_gets_the_keys_of_the_session() {
    HttpResponse<String> response =
        send(get(test.sessionOf("anna"), "account").headers(OWN_SCRIPT));

    assertThat(new JsonObject(response.body()).getString("key"))
        .isEqualTo(test.account("anna").privateKey().toHex());
    assertThat(response.headers().firstValue("cache-control")).contains("no-store");
    assertAsksForLogin(send(get(test.sessionOf(null), "account").headers(OWN_SCRIPT)));
    assertThat(
            List.of(
                get(mallorys, "account"),
                get(mallorys, "account")
                    .headers(OWN_SCRIPT)
                    .setHeader("Sec-Fetch-Site", "same-site"),
                get(mallorys, "account")
                    .headers(OWN_SCRIPT)
                    .setHeader("Sec-Fetch-Mode", "navigate"),
                get(mallorys, "account").headers(OWN_SCRIPT).setHeader("Sec-Fetch-Dest", "script")))
        .allSatisfy(request -> assertThat(send(request).statusCode()).isEqualTo(403));
  }

  @Test
  void a_failure_of_the_application_is_an_outage() {
    for (URI url :
        List.of(
            test.mount(test.host.router(_ -> Future.failedFuture("down"), "/login")),
            test.mount(
                test.host.router(
                    request -> Future.succeededFuture(request.user().subject()), "/login")),
            test.mount(test.host.router(_ -> null, "/login")),
            test.sessionOf(""))) {
      assertThat(send(get(url, "account").headers(OWN_SCRIPT)).statusCode()).isEqualTo(503);
      assertThat(send(signed(url, annasKey, "GET", "/conversations", "")).statusCode())
          .isEqualTo(503);
    }
  }

  @Test
  void the_application_may_answer_on_any_thread() {
    URI url =
        test.mount(
            test.host.router(
                _ ->
                    Future.fromCompletionStage(
                        CompletableFuture.supplyAsync(
                            () -> "anna",
                            CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS))),
                "/login"));
    ParleyClientImpl anna = test.client(url, annasKey);

    Hash id =
        await(anna.send(test.peer("anna"), Draft.text("a note"), WriteConcern.COMMITTED)).key();

    assertThat(await(anna.isStored(id))).isTrue();
  }

  @Test
  void an_event_stream_ends_so_that_it_cannot_outlive_its_session_for_long() {
    URI url =
        test.mount(
            test.host.router(
                _ -> Future.succeededFuture("anna"), "/login", null, Duration.ofMillis(200)));

    assertThat(send(signed(url, annasKey, "GET", "/events", "")).statusCode()).isEqualTo(200);
  }

  @Test
  void the_way_to_the_login_and_the_probes_need_no_session() {
    URI url = test.sessionOf(null);

    assertThat(send(get(url, "./?login")).headers().firstValue("location")).contains("/login");
    assertThat(send(get(url, "health/ready")).statusCode()).isEqualTo(200);
  }
}
