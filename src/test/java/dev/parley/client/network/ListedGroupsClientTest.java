package dev.parley.client.network;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MemberPage;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.GroupUpdates;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.network.GroupListing.State;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.ListedGroupOps;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Submission;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Terms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Listed groups, links with approval and lost joins, in the Java client.
@Tag("slow")
class ListedGroupsClientTest {

  @TempDir private Path directory;
  private PrivateNetworkUsers club;
  private ChatClientImpl ada;
  private ChatClientImpl ben;
  private Hash general;

  @BeforeEach
  void start() {
    club = new PrivateNetworkUsers(directory.resolve("nodes"));
    ada = club.person("Ada", Role.ADMIN);
    ben = club.person("Ben", Role.MEMBER);
    general = await(ben.network().autoJoin()).getFirst().chat();
  }

  @AfterEach
  void stop() {
    club.close();
  }

  private static Hash create(ChatClientImpl founder, String title) {
    return await(founder.network().createListed(ChatKind.GROUP, title, false, false)).chat();
  }

  private static State state(ChatClientImpl user, Hash group) {
    return await(user.network().listedGroups()).stream()
        .filter(one -> one.chat().equals(group))
        .findAny()
        .orElseThrow()
        .state();
  }

  private static void says(ChatClientImpl author, Hash group, String text) {
    await(
        author.send(
            new Recipient.Group(group), Outgoing.of(text).withConcern(WriteConcern.COMMITTED)));
  }

  private static List<String> reads(ChatClientImpl reader, Hash group) {
    return await(reader.messages(new Recipient.Group(group), MessageFilter.latest(20)))
        .page()
        .messages()
        .stream()
        .map(ChatMessage::text)
        .toList();
  }

  private static Map<Address, Role> members(ChatClientImpl reader, Hash group) {
    await(reader.encrypted().readGroup(group));
    return await(reader.group(group)).members();
  }

  /// Stores a record as if another node had sent it.
  private void replicate(SignedRecord record) {
    club.network.ask(
        Addresses.of(club.network.first().peerId()).writer(),
        new Submission(List.of(record), Submission.Source.REPLICA, false));
  }

  /// A dishonest node signs a join by the open link.
  private void smuggle(Address user, Hash group) {
    Hash link = await(ben.encrypted().readGroup(group)).limited().keySet().iterator().next();
    long nowMs = club.clock.millis();
    replicate(
        new ListedGroupOps(club.network.first().peerId())
            .join(group, ChatKind.GROUP, link, user, nowMs)
            .withHlc(Hlc.of(nowMs, 0)));
  }

  private ChatClientImpl asksToJoin() {
    ChatClientImpl newcomer = club.stranger();
    await(newcomer.join(await(ada.links().withApproval()).link()));
    return newcomer;
  }

  @Test
  void a_newcomer_joins_general_and_gets_its_history_from_a_member() {
    says(ben, general, "welcome");
    ChatClientImpl mara = club.person("Mara", Role.MEMBER);
    assertThat(state(mara, general)).isEqualTo(State.DUE);

    assertThat(await(mara.network().autoJoin()))
        .extracting(GroupListing::title)
        .containsExactly("General");

    assertThat(await(mara.conversations(InboxFilter.ACCEPTED, 9, null)).page().conversations())
        .extracting(Conversation::chat)
        .contains(general);
    await()
        .untilAsserted(() -> {
          reads(ben, general);
          await(ben.encrypted().flushKeyExchange());
          assertThat(reads(mara, general)).containsExactly("welcome");
        });
    assertThat(await(mara.network().autoJoin())).isEmpty();
  }

  @Test
  void a_member_who_has_not_heard_of_a_newcomer_encrypts_for_her() {
    Hash juniors = create(ben, "Juniors");
    says(ben, juniors, "before");
    ChatClientImpl mara = club.person("Mara", Role.MEMBER);
    await(mara.network().joinListed(juniors));

    says(ben, juniors, "after");

    assertThat(reads(mara, juniors)).containsExactly("after");
  }

  @Test
  void the_node_is_neither_shown_nor_copied_into_a_new_group() {
    Hash juniors = create(ben, "Juniors");
    await(ada.network().joinListed(juniors));
    Map<Address, Role> both = Map.of(ada.address(), Role.ADMIN, ben.address(), Role.ADMIN);
    await().untilAsserted(() -> assertThat(members(ben, juniors)).isEqualTo(both));

    Map<Address, String> names = Map.of(ada.address(), "Ada", ben.address(), "Ben");
    assertThat(GroupUpdates.seenBy(ben, juniors))
        .map(update -> update.describe(names::get))
        .containsExactly("Ben joined.", "Ada joined.");
    assertThat(await(ben.encrypted().members(juniors)).members())
        .allMatch(one -> one.invitedBy().equals(one.address()))
        .extracting(MemberPage.Member::rank)
        .containsExactlyInAnyOrder(1, 2);
    assertThat(members(ben, await(ben.groups().renew(juniors, Set.of())).chat())).isEqualTo(both);
    assertThat(failure(ben.invite(juniors, 1, Duration.ofDays(1))))
        .hasMessageContaining("has no links");
  }

  @Test
  void a_smuggled_stranger_and_somebody_who_waits_get_no_key() {
    ChatClientImpl waiting = asksToJoin();
    await(waiting.setName("Mara"));
    SigningKey stranger = SigningKey.random();
    Bytes blob = await(club.root().identity(waiting.address())).orElseThrow().blob();
    long nowMs = club.clock.millis();
    replicate(
        new RequestSigner(stranger, SigningString.PLAIN, club.network.first().peerId())
            .record(nowMs, signed -> Identity.of(blob, signed))
            .withHlc(Hlc.of(nowMs, 0)));
    assertThat(await(club.root().identity(stranger.address()))).isPresent();

    ChatClientImpl writer = club.person("Carl", Role.MEMBER);
    await(writer.network().autoJoin());
    smuggle(stranger.address(), general);
    smuggle(waiting.address(), general);
    assertThat(members(writer, general)).containsKeys(stranger.address(), waiting.address());

    says(writer, general, "secret");

    MessageFilter grants = MessageFilter.latest(9).addressedTo(ben.address());
    assertThat(
            await(ben.encrypted().plain().recordPage(new Recipient.Group(general), grants))
                .records())
        .flatMap(grant -> grant.directive().to())
        .containsExactlyInAnyOrder(ben.address(), writer.address());
    assertThat(reads(ben, general)).containsExactly("secret");
  }

  @Test
  void a_listed_group_is_no_message_request_without_a_read_position() {
    Recipient group = new Recipient.Group(general);
    ChatClientImpl mara = club.person("Mara", Role.MEMBER);

    smuggle(mara.address(), general);

    assertThat(await(mara.fromCoMembers(List.of(group)))).containsExactly(group);
  }

  @Test
  void a_group_that_a_stranger_calls_listed_is_a_message_request() {
    ListedGroupOps signer = new ListedGroupOps(club.network.first().peerId());
    long nowMs = club.clock.millis();
    ListedGroupOps.Draft draft =
        new ListedGroupOps.Draft(ChatKind.GROUP, Bytes.of(new byte[16]), "Prizes", Terms.NONE);
    List<MemberOp> ops = signer.create(SigningKey.random(), draft, ben.address(), nowMs);
    Hash fake = ops.getFirst().chat();

    ops.forEach(op -> replicate(op.withHlc(Hlc.of(nowMs, 0))));

    assertThat(members(ben, fake)).containsOnlyKeys(ben.address());
    assertThat(await(ben.fromCoMembers(List.of(new Recipient.Group(fake))))).isEmpty();
  }

  @Test
  void who_was_removed_is_told_so_and_who_has_left_is_not_brought_back() {
    Hash juniors = create(ada, "Juniors");
    await(ben.network().joinListed(juniors));
    await(ada.groups().remove(juniors, ben.address()));
    await(ben.groups().leave(general));

    assertThat(await(ben.network().autoJoin())).isEmpty();
    assertThat(state(ben, juniors)).isEqualTo(State.BANNED);
    assertThat(failure(ben.network().joinListed(juniors))).hasMessageContaining("you were removed");
  }

  @Test
  void a_fourth_join_in_a_day_is_refused_without_retries() {
    for (int joins = 1; joins < 3; joins++) {
      await(ben.groups().leave(general));
      await(ben.network().joinListed(general));
    }
    await(ben.groups().leave(general));

    assertThat(await(ben.network().tryToJoinListed(general))).isFalse();
  }

  @Test
  void admins_choose_up_to_sixteen_groups_for_everyone() {
    assertThat(failure(ben.network().createListed(ChatKind.GROUP, "Mine", false, true)))
        .hasMessageContaining("only an admin");
    for (int groups = 1; groups < 16; groups++) {
      await(ada.network().createListed(ChatKind.CHANNEL, "News " + groups, false, true));
    }
    assertThat(failure(ada.network().createListed(ChatKind.GROUP, "More", false, true)))
        .hasMessageContaining("at most 16");
    assertThat(await(ben.network().listedGroups())).hasSize(16).allMatch(GroupListing::forEveryone);

    await(ada.network().setForEveryone(general, false));

    assertThat(state(ada, general)).isEqualTo(State.OPEN);
    assertThat(await(ben.network().autoJoin())).hasSize(15);
  }

  @Test
  void a_lock_out_leaves_listed_groups_to_their_node() {
    Hash juniors = create(ben, "Juniors");
    await(ada.network().joinListed(juniors));
    await().until(() -> members(ada, juniors).get(ada.address()) == Role.ADMIN);
    SigningKey key = SigningKey.random();
    ChatStorageImpl storage = PrivateNetworkUsers.storage();

    club.succeed(ben, key);

    NewKey change = await(ada.encrypted().readKeyChanges()).newKey(ben.address()).orElseThrow();
    assertThat(await(ada.keyChanges().groupsToUpdate(change))).isEmpty();
    assertThat(await(club.chat(key, storage).network().autoJoin()))
        .extracting(GroupListing::chat)
        .containsExactlyInAnyOrder(general, juniors);
    await()
        .untilAsserted(() ->
            assertThat(members(ada, juniors))
                .isEqualTo(Map.of(ada.address(), Role.ADMIN, key.address(), Role.ADMIN)));
  }

  @Test
  void a_join_that_a_restored_node_has_lost_is_repeated() throws IOException {
    Hash juniors = create(ada, "Juniors");
    int port = club.network.first().httpPort();
    restart(port, "first", "backup");
    await(ben.network().joinListed(juniors));
    restart(port, "backup", "first");
    assertThat(state(ben, juniors)).isEqualTo(State.OPEN);

    reads(ben, juniors);

    assertThat(state(ben, juniors)).isEqualTo(State.MEMBER);
  }

  @Test
  void a_repeated_join_of_the_network_leaves_out_a_group_that_was_left_without_a_stream()
      throws IOException {
    Hash crew = await(ada.groups().create(ChatKind.GROUP, "Crew", Map.of())).chat();
    JoinLink link = await(ada.links().forGroup(crew, LinkOptions.GROUP)).link();
    int port = club.network.first().httpPort();
    restart(port, "first", "backup");
    ChatClientImpl dora = club.stranger();
    await(dora.join(link));
    await(dora.groups().leave(crew));
    restart(port, "backup", "first");

    dora.events().handler(_ -> {});

    await().until(() -> club.people().contains(dora.address()));
    assertThat(members(ada, crew)).containsOnlyKeys(ada.address());
  }

  /// Copies a data directory while the node is stopped.
  private void restart(int port, String from, String to) throws IOException {
    club.network.stop("first");
    Path source = club.network.data(from);
    Path target = club.network.data(to);
    if (Files.exists(target)) {
      Files.move(target, directory.resolve("lost"));
    }
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(
            file, target.resolve(source.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    club.network.start(
        "first", options -> options.withHttp(options.http().listenOn("127.0.0.1", port)));
  }

  @Test
  void every_member_can_pass_on_the_link_with_approval_until_it_is_revoked() {
    assertThat(failure(ben.links().withApproval())).hasMessageContaining("only an admin");
    JoinLink link = await(ada.links().withApproval()).link();
    assertThat(await(ben.links().withApproval()).link().url()).isEqualTo(link.url());

    await(ada.links().revoke(await(ada.links().list(club.network.id())).getFirst()));

    assertThat(await(ada.links().withApproval()).link().url()).isNotEqualTo(link.url());
  }

  @Test
  void the_link_with_approval_is_the_same_again_after_its_maker_has_gone() {
    ChatClientImpl cem = club.person("Cem", Role.ADMIN);
    JoinLink link = await(cem.links().withApproval()).link();
    await(ada.network().remove(cem.address()));

    assertThat(await(ada.links().withApproval()).link().url()).isEqualTo(link.url());
    assertThat(await(asksToJoin().network().isWaiting())).isTrue();
  }

  @Test
  void a_newcomer_is_out_until_an_admin_approves() {
    ChatClientImpl mara = asksToJoin();
    await(mara.setName("Mara"));
    assertThat(await(mara.network().isWaiting())).isTrue();
    assertThat(await(ada.network().get()).waiting()).containsExactly(mara.address());
    assertThat(club.people()).doesNotContain(mara.address());
    assertThat(await(ada.encrypted().readKeyChanges()).isOut(mara.address())).isTrue();

    await(ada.network().approve(mara.address()));

    assertThat(await(mara.network().isWaiting())).isFalse();
    assertThat(await(ada.encrypted().readKeyChanges()).isIn(mara.address())).isTrue();
    assertThat(await(mara.network().autoJoin())).isEmpty();
    assertThat(await(mara.isAccepted(new Recipient.Group(general)))).isTrue();
    says(ben, general, "hello");
    assertThat(reads(mara, general)).containsExactly("hello");
    assertThat(failure(ada.network().approve(ada.address()))).hasMessageContaining("does not wait");
  }

  @Test
  void declining_keeps_the_link_and_throwing_it_out_takes_those_who_wait() {
    ChatClientImpl eve = asksToJoin();
    JoinLink link = await(ben.links().withApproval()).link();

    await(ada.network().remove(eve.address()));

    List<Address> next = club.join(link, 1);
    assertThat(await(ada.network().get()).waiting()).isEqualTo(next);
    assertThat(await(ada.network().removeInvitees(link.key().address()))).isEqualTo(next);
    assertThat(await(ada.network().get()).waiting()).isEmpty();
  }
}
