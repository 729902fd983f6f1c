package dev.parley.host;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.protocol.Role.ADMIN;
import static dev.parley.protocol.Role.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.MemberPage;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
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
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Identity;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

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

  private static ParleyClientImpl application() {
    return ((ChatClientImpl) host.chat()).encrypted().plain();
  }

  private static int opsOf(Hash chat) {
    return await(application().groups().ops(chat)).size();
  }

  private static int rosterOps() {
    return opsOf(test.node.networkId());
  }

  private static Identity identityOf(String id) {
    return await(application().identity(host.address(id))).orElseThrow();
  }

  private static Map<Address, Role> membersOf(Hash group) {
    return await(application().groups().members(group, 100, null)).members().stream()
        .filter(member -> !member.address().equals(host.chat().address()))
        .collect(Collectors.toMap(MemberPage.Member::address, MemberPage.Member::role));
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
    Hash group = test.group(Map.of(anna, ADMIN, ben, MEMBER));

    await(host.setMembers(group, Map.of(anna, MEMBER, ben, ADMIN)));
    assertThat(membersOf(group))
        .isEqualTo(Map.of(host.address(anna), MEMBER, host.address(ben), ADMIN));

    await(host.setMembers(group, Map.of(anna, MEMBER)));
    int ops = opsOf(group);
    await(host.setMembers(group, Map.of(anna, MEMBER)));

    assertThat(membersOf(group)).isEqualTo(Map.of(host.address(anna), MEMBER));
    assertThat(opsOf(group)).isEqualTo(ops);
  }

  @Test
  void an_unknown_member_is_an_error_that_delays_no_other_change() {
    Hash group = test.group(Map.of(anna, MEMBER));

    assertThat(failure(host.setMembers(group, Map.of(ben, MEMBER, "a typo", MEMBER))))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("a typo");
    assertThat(membersOf(group)).containsOnlyKeys(host.address(ben));
  }

  @Test
  void a_removed_user_is_taken_out_of_a_group_that_still_lists_her() {
    Hash group = test.group(Map.of(anna, MEMBER, ben, MEMBER));
    await(host.remove(anna, false));

    await(host.setMembers(group, Map.of(anna, MEMBER, ben, MEMBER)));

    assertThat(membersOf(group)).containsOnlyKeys(host.address(ben));
  }

  @Test
  void no_user_becomes_an_admin_of_the_network_or_a_node() {
    Hash group = test.group(Map.of());

    assertThat(failure(host.setMembers(test.node.networkId(), Map.of(anna, ADMIN))))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(failure(host.setMembers(group, Map.of(anna, Role.NODE))))
        .isInstanceOf(IllegalArgumentException.class);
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
