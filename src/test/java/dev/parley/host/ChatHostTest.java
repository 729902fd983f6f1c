package dev.parley.host;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.protocol.Role.ADMIN;
import static dev.parley.protocol.Role.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.content.Draft;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.devices.MapEntry;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.devices.WebSettings;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Identity;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ChatHostTest {

  /// A PNG of one pixel.
  private static final byte[] PICTURE =
      Base64.getDecoder()
          .decode(
              "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==");

  private static TestHost test;
  private static ChatHost host;

  private String anna;
  private String ben;

  @BeforeAll
  static void start(@TempDir Path data) {
    test = new TestHost(data);
    host = test.host;
  }

  @AfterAll
  static void stop() {
    test.close();
  }

  @BeforeEach
  void putUsers(TestInfo info) {
    anna = "anna " + info.getDisplayName();
    ben = "ben " + info.getDisplayName();
    await(host.put(anna, "Anna"));
    await(host.put(ben, "Ben"));
  }

  private static int opsOf(Hash chat) {
    return await(test.application().groups().ops(chat)).size();
  }

  private static int rosterOps() {
    return opsOf(test.node.networkId());
  }

  private static Identity identityOf(String id) {
    return await(test.application().identity(host.address(id))).orElseThrow();
  }

  /// Upserts the group of this test.
  private Future<Recipient.Group> upsert(Map<String, Role> members) {
    return host.group(anna, "Class 5b", members);
  }

  private static RefusedException.Reason reasonOf(Future<?> call) {
    return ((RefusedException) failure(call)).reason();
  }

  @Test
  void a_user_can_be_written_to_before_her_first_visit() {
    await(test.device(ben).send(test.peer(anna), "Welcome"));

    assertThat(test.texts(anna, test.peer(ben))).containsExactly("Welcome");
  }

  @Test
  void repeated_and_concurrent_puts_write_nothing_more() {
    Identity before = identityOf(anna);
    int ops = rosterOps();

    await(
        Future.all(
            host.put(anna, "Anna"),
            host.put("new " + anna, "New"),
            host.put("new " + anna, "New")));

    assertThat(identityOf(anna)).isEqualTo(before);
    assertThat(rosterOps()).isEqualTo(ops + 1);
  }

  @Test
  void a_put_replaces_all_of_a_modified_identity_except_the_picture() {
    Identity before = identityOf(anna);
    IdentityBlob published = IdentityBlob.parse(before.blob()).orElseThrow();
    IdentityBlob posing = IdentityBlob.EMPTY.withName("Hill School").asBot().withPicture(PICTURE);
    byte[] padding = new byte[Limits.BLOB_BYTES - posing.encode().length() - 3];
    IdentityBlob modified = posing.withItem(100, Bytes.of(padding));
    await(test.client(anna).putIdentity(modified.encode(), before.signed().originTs()));

    await(host.put(anna, "Anna Smith"));

    IdentityBlob after = IdentityBlob.parse(identityOf(anna).blob()).orElseThrow();
    assertThat(after.name()).contains("Anna Smith");
    assertThat(after.key()).isEqualTo(published.key());
    assertThat(after.isBot()).isFalse();
    assertThat(after.picture()).get().isEqualTo(posing.picture().orElseThrow());
  }

  @Test
  void a_removal_is_idempotent_and_final() {
    await(host.remove(anna, false));
    int ops = rosterOps();

    await(host.remove(anna, false));

    assertThat(reasonOf(host.put(anna, "Another Anna")))
        .isEqualTo(RefusedException.Reason.NOT_ALLOWED);
    assertThat(rosterOps()).isEqualTo(ops);
    assertThat(test.isRemoved(anna)).isTrue();
  }

  @Test
  void the_removal_of_an_unknown_user_fails() {
    assertThat(reasonOf(host.remove("a typo", false))).isEqualTo(RefusedException.Reason.NOT_FOUND);
  }

  @Test
  void an_erasure_spares_what_others_have_written_under_her_key() {
    Recipient group = new Recipient.Group(test.group(Map.of(anna, MEMBER, ben, MEMBER)));
    await(test.device(anna).send(group, "by Anna"));
    await(test.device(ben).send(group, "by Ben"));

    await(host.remove(anna, true));
    int ops = rosterOps();
    await(host.remove(anna, true));

    assertThat(test.texts(ben, group)).containsExactly("by Ben");
    assertThat(rosterOps()).isEqualTo(ops);
  }

  @Test
  void a_user_can_be_erased_after_her_removal() {
    await(test.device(anna).send(test.peer(ben), "by Anna"));
    await(host.remove(anna, false));
    assertThat(test.texts(ben, test.peer(anna))).containsExactly("by Anna");

    await(host.remove(anna, true));
    int ops = rosterOps();
    await(host.remove(anna, true));

    assertThat(
            await(test.client(ben).messages(test.peer(anna), MessageFilter.latest(10))).messages())
        .isEmpty();
    assertThat(rosterOps()).isEqualTo(ops);
  }

  @Test
  void a_group_gets_exactly_the_given_members_and_roles() {
    Hash group = await(upsert(Map.of(anna, ADMIN, ben, MEMBER))).chat();

    await(upsert(Map.of(anna, MEMBER, ben, ADMIN)));
    assertThat(test.membersOf(group))
        .isEqualTo(Map.of(host.address(anna), MEMBER, host.address(ben), ADMIN));

    await(upsert(Map.of(anna, MEMBER)));
    int ops = opsOf(group);
    await(upsert(Map.of(anna, MEMBER)));

    assertThat(test.membersOf(group)).isEqualTo(Map.of(host.address(anna), MEMBER));
    assertThat(opsOf(group)).isEqualTo(ops);
  }

  @Test
  void an_unknown_member_is_an_error_that_delays_no_other_change() {
    Hash group = await(upsert(Map.of(anna, MEMBER))).chat();

    assertThat(failure(upsert(Map.of(ben, MEMBER, "a typo", MEMBER))))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("a typo");
    assertThat(test.membersOf(group)).containsOnlyKeys(host.address(ben));
  }

  @Test
  void a_removed_user_is_taken_out_of_a_group_that_still_lists_her() {
    Hash group = await(upsert(Map.of(anna, MEMBER, ben, MEMBER))).chat();
    await(host.remove(anna, false));

    await(upsert(Map.of(anna, MEMBER, ben, MEMBER)));

    assertThat(test.membersOf(group)).containsOnlyKeys(host.address(ben));
  }

  @Test
  void an_invalid_key_or_role_is_refused() {
    assertThat(failure(host.group("", "Class 5b", Map.of())))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(failure(upsert(Map.of(anna, Role.NODE))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void a_key_names_one_group_and_one_channel() {
    Recipient.Group linked = host.group(anna);

    Recipient.Group group = await(upsert(Map.of(anna, MEMBER)));
    Recipient.Group channel = await(host.channel(anna, "News", Map.of(anna, MEMBER)));

    assertThat(group).isEqualTo(linked).isNotEqualTo(channel).isNotEqualTo(host.group(ben));
    assertThat(channel).isEqualTo(host.channel(anna));
    Hash notice = await(host.chat().send(channel, "a notice")).receipt().key();
    await(test.device(anna).react(channel, notice, "👍"));
    assertThat(failure(test.device(anna).send(channel, "a post"))).isNotNull();
  }

  @Test
  void a_new_title_is_cut_and_keeps_the_picture() {
    Hash group = await(upsert(Map.of(anna, ADMIN))).chat();
    await(test.device(anna).groups().setPicture(group, PICTURE));

    await(host.group(anna, "ä".repeat(200), Map.of(anna, ADMIN)));
    int ops = opsOf(group);
    await(host.group(anna, "ä".repeat(200), Map.of(anna, ADMIN)));

    assertThat(await(test.device(anna).group(group)).title()).isEqualTo("ä".repeat(128));
    assertThat(await(test.device(anna).groups().picture(group))).isPresent();
    assertThat(opsOf(group)).isEqualTo(ops);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "chat.css",
        "https://a.example/c.css",
        "//a.example",
        "/\\a.example",
        "/\t/a.example"
      })
  void a_style_sheet_of_another_origin_is_refused(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> host.router(_ -> Future.succeededFuture(), "/login", url));
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs", "docs/build/chat-host", "api", "api/scalar.js", "openapi.json"})
  void the_documentation_is_not_on_the_applications_domain(String path) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest request = HttpRequest.newBuilder(test.sessionOf(null).resolve(path)).build();

      assertThat(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(404);
    }
  }

  @Test
  void the_unread_count_covers_groups_and_dialogs_until_they_are_read() {
    Recipient group = new Recipient.Group(test.group(Map.of(anna, MEMBER)));
    await(host.chat().send(group, "one"));
    long last = await(host.chat().send(group, "two")).receipt().hlc();
    await(test.device(ben).send(test.peer(anna), "three"));
    assertThat(await(host.unread(anna))).isEqualTo(3);

    await(test.client(anna).markRead(group, last));

    assertThat(await(host.unread(anna))).isEqualTo(1);
    assertThat(await(host.unread("nobody"))).isZero();
  }

  @Test
  void blocked_people_and_muted_chats_are_not_unread() {
    Recipient group = new Recipient.Group(test.group(Map.of(anna, MEMBER, ben, MEMBER)));
    await(host.chat().send(group, "a notice"));
    ChatClientImpl bens = test.device(ben);
    await(bens.send(group, "in the group"));
    await(bens.send(test.peer(anna), "in the dialog"));
    ChatClientImpl annas = test.device(anna);

    await(annas.block(host.address(ben)));
    assertThat(await(host.unread(anna))).isEqualTo(1);

    MapEntry muted = new WebSettings(InstantSource.system()).muted(group, SharedSettings.ALWAYS);
    Draft settings = Draft.control(ReadMessage.SHARED_SETTINGS, MapEntry.encode(List.of(muted)));
    await(annas.encrypted().send(test.peer(anna), settings, WriteConcern.COMMITTED));
    assertThat(await(host.unread(anna))).isZero();

    await(annas.unblock(host.address(ben)));
    assertThat(await(host.unread(anna))).isEqualTo(1);
  }

  @Test
  void each_future_completes_on_the_callers_context() {
    Context caller = test.vertx.getOrCreateContext();
    Promise<List<Context>> seen = Promise.promise();

    caller.runOnContext(_ ->
        Future.all(
                List.of(
                        host.put(anna, "Anna"),
                        host.remove(ben, false),
                        host.unread(anna),
                        host.inviteNode())
                    .stream()
                    .map(call -> call.map(_ -> Vertx.currentContext()))
                    .toList())
            .map(all -> all.<Context>list())
            .onComplete(seen));

    assertThat(await(seen.future())).containsOnly(caller);
  }
}
