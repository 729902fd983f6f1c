package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.client.network.Purge;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.Position;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.Mnemonic;
import dev.parley.crypto.SigningKey;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Missing keys come without anybody doing more than reading. Each step is a new run of the
/// program.
@Tag("slow")
class MissingKeysTest {

  private static final String WAITING = "[" + Protection.Reason.WAITING + "]";

  @TempDir private static Path data;
  private static final TestClock CLOCK = new TestClock();
  private static ClientTestNode node;

  private final TestDevice ada = person();
  private final TestDevice ben = person();
  private final TestDevice cy = person();

  @BeforeAll
  static void start() {
    node = ClientTestNode.keeping(Duration.ofDays(365), data, CLOCK);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static TestDevice person() {
    return TestDevice.published(node.url(), CLOCK);
  }

  private static TestDevice anew(TestDevice device) {
    return device.restarted(node.url(), CLOCK);
  }

  private static List<KeyRequest> requests(TestDevice reader, Hash group) {
    return reader.records(group, null).stream()
        .flatMap(record -> KeyRequest.of(Draft.of(record)).stream())
        .toList();
  }

  @Test
  void after_a_late_identity_a_program_that_only_sends_answers_and_the_request_is_withdrawn() {
    TestDevice late = TestDevice.create(node.url(), CLOCK);
    Hash group = ada.createsGroup(false, late);
    assertThat(ada.send(group, "one").excluded()).containsExactly(late.address());

    assertThat(anew(late).visits(group)).containsExactly(WAITING);
    assertThat(requests(ada, group)).as("in a message request").isEmpty();
    anew(late).accepts(group).visits(group);
    anew(ada).send(group, "two");

    assertThat(anew(late).visits(group)).containsExactly("one", "two");
    assertThat(requests(ada, group)).extracting(KeyRequest::answers).containsExactly(0, 2);
  }

  @Test
  void a_listener_is_told_once_when_a_missing_key_arrives() {
    TestDevice late = TestDevice.create(node.url(), CLOCK);
    List<Recipient> told = new ArrayList<>();
    late.client().onKeys(told::add);
    Hash group = ada.createsGroup(false, late);
    ada.send(group, "one");
    late.accepts(group).visits(group);
    assertThat(told).isEmpty();

    ada.visits(group);

    assertThat(late.visits(group)).containsExactly("one");
    assertThat(told).containsExactly(new Recipient.Group(group));
  }

  @Test
  void opening_all_records_returns_those_from_before_a_join_and_asks_for_no_key() {
    Hash group = ada.createsGroup(false, ben);
    Recipient chat = new Recipient.Group(group);
    ada.send(group, "before");
    CLOCK.advance(Duration.ofSeconds(1));
    await(ada.groups().add(group, cy.address(), Role.MEMBER));
    ada.send(group, "after");
    List<Message> records = cy.accepts(group).records(group, null);

    assertThat(await(cy.client().openAll(chat, records)))
        .extracting(ReadMessage::isKeyMissing)
        .containsExactly(false, true);
    assertThat(await(cy.client().open(chat, records))).hasSize(1);
    assertThat(await(cy.client().flushKeyExchange())).isEmpty();
    assertThat(requests(ada, group)).isEmpty();
  }

  @Test
  void after_a_bad_box_and_two_junk_answers_more_members_are_asked() {
    TestDevice accomplice = TestDevice.published(node.url(), CLOCK);
    Hash group = ada.createsGroup(false, ben, cy, accomplice);
    ChatKey key = ChatKey.random(cy.audience(group).state(), CLOCK.millis(), false);
    Draft junk =
        Drafts.withDirective(
            Draft.control(
                KeyGrant.TYPE, new ByteWriter().u8(0).sized(Bytes.of(new byte[1_209])).toBytes()),
            Directive.to(List.of(ben.address())));
    cy.grants(group, List.of(), List.of(key), ada);
    cy.post(group, junk);
    cy.post(group, SealedControl.seal(key, group, cy.address(), Draft.text("hello")));
    anew(ben).accepts(group).visits(group);
    cy.post(group, junk);
    accomplice.post(group, junk);

    anew(ada).visits(group);
    assertThat(anew(ben).visits(group)).containsExactly(WAITING);
    CLOCK.advance(Duration.ofMinutes(1));
    anew(ben).visits(group);
    anew(ada).visits(group);

    assertThat(anew(ben).visits(group)).containsExactly("hello");
    assertThat(requests(ada, group)).extracting(KeyRequest::answers).containsExactly(0, 4, 2);
  }

  @Test
  void after_a_purge_of_the_maker_members_give_the_key_and_the_next_text_has_a_new_one(
      @TempDir Path directory) {
    try (PrivateNetworkUsers club = new PrivateNetworkUsers(directory)) {
      URI url = TestNetwork.url(club.network.first());
      List<TestDevice> all =
          Stream.generate(() ->
                  TestDevice.of(
                      url,
                      club.clock,
                      club.network.addPerson(Role.MEMBER),
                      PrivateNetworkUsers.storage().keys()))
              .limit(3)
              .toList();
      all.forEach(TestDevice::check);
      TestDevice writer = all.get(0);
      TestDevice reader = all.get(1);
      Hash group = writer.createsGroup(false, reader, all.get(2));
      all.get(2).send(group, "spam");
      writer.send(group, "one");

      await(
          NetworkClient.of(club.root())
              .purge(new Purge(List.of(), List.of(), List.of(all.get(2).address()), false)));
      await().until(() -> writer.records(group, reader.address()).isEmpty());
      writer.send(group, "two");

      assertThat(reader.restarted(url, club.clock).accepts(group).visits(group))
          .containsExactly(WAITING, "two");
      writer.restarted(url, club.clock).visits(group);
      assertThat(reader.restarted(url, club.clock).visits(group)).containsExactly("one", "two");
    }
  }

  @Test
  void a_device_from_the_words_reads_everything_with_nobody_else_online() {
    Mnemonic words = Mnemonic.random(12, new SecureRandom());
    TestDevice lost = TestDevice.of(node.url(), CLOCK, words.key(0), DeviceStore.inMemory());
    OwnKeys.create(lost.store(), words);
    lost.check();
    Hash group = lost.createsGroup(false, ben);
    List<String> texts = IntStream.range(0, 6).mapToObj(i -> "text " + i).toList();
    for (String text : texts) {
      await(lost.groups().setTitle(group, text));
      (text.endsWith("3") ? lost : ben).send(group, text);
    }

    TestDevice phone = TestDevice.of(node.url(), CLOCK, words.key(0), DeviceStore.inMemory());
    OwnKeys.recover(phone.store(), words);

    assertThat(phone.texts(group)).isEqualTo(texts);
  }

  @Test
  void what_is_written_at_a_node_that_has_lost_the_grants_has_a_new_key(@TempDir Path directory) {
    Hash group = ada.createsGroup(false, ben);
    ada.send(group, "lost");

    try (ClientTestNode restored = ClientTestNode.at(directory, CLOCK)) {
      restored.receive(await(ada.groups().ops(group)));
      restored.receive(
          List.copyOf(
              await(ada.client().plain().identities(List.of(ada.address(), ben.address())))
                  .values()));
      TestDevice reader = ben.restarted(restored.url(), CLOCK);
      await().ignoreExceptions().until(() -> reader.records(group, null).isEmpty());
      ada.restarted(restored.url(), CLOCK).send(group, "after the restore");

      assertThat(reader.texts(group)).containsExactly("after the restore");
    }
  }

  @Test
  void a_key_whose_maker_crashed_between_its_grants_is_not_used() {
    Hash group = ada.createsGroup(false, ben, cy);
    ChatKey key = ChatKey.random(ada.audience(group).state(), CLOCK.millis(), false);
    new Keyrings(ada.store()).save(group, ring -> ring.add(key, ada.address(), null, null));
    ada.grants(group, List.of(), List.of(key), ada, ben);

    anew(ben).send(group, "one");
    anew(ada).send(group, "two");

    assertThat(anew(cy).texts(group)).containsExactly("one", "two");
  }

  @Test
  void whoever_adds_a_member_passes_on_the_keys_of_pages_that_the_device_has_never_read() {
    Hash group = ada.createsGroup(true, ben);
    for (String month : List.of("May", "June", "July")) {
      TestDevice writer = anew(ben);
      IntStream.range(0, 55).forEach(_ -> writer.send(group, month));
      CLOCK.advance(Duration.ofDays(31));
    }

    await(anew(ada).groups().add(group, cy.address(), Role.MEMBER));

    assertThat(anew(cy).texts(group)).hasSize(165).containsOnly("May", "June", "July");
  }

  @Test
  void history_comes_after_six_silent_months_a_delete_and_an_undo() {
    Hash group = ada.createsGroup(true, ben);
    TestDevice hostile = person();
    await(ada.groups().add(group, hostile.address(), Role.ADMIN));
    await(hostile.groups().setTitle(group, "Mine"));
    ben.send(group, "one");
    Hash deleted = ben.send(group, "deleted").receipt().key();
    ben.post(
        group,
        Drafts.withDirective(Draft.control(13, Bytes.EMPTY), Directive.erases(List.of(deleted))));
    await(ada.groups().send(await(ada.groups().prepareUndo(group, hostile.address()))));
    anew(ben).send(group, "two");
    CLOCK.advance(Duration.ofDays(183));

    anew(cy).joins(anew(ada).link(group));
    anew(ben).visits(group);

    assertThat(anew(cy).visits(group)).containsExactly("one", "two");
  }

  @Test
  void a_message_is_stored_undecrypted_and_opens_when_its_key_comes_though_the_node_has_lost_it() {
    ChatStorageImpl storage = TestStorage.withKeys(ben.store());
    Hash group = ada.createsGroup(false, ben);
    Recipient to = new Recipient.Group(group);
    ChatKey key = ChatKey.random(ada.audience(group).state(), CLOCK.millis(), false);
    ada.post(group, SealedControl.seal(key, group, ada.address(), Draft.text("kept")));
    await(ChatClientImpl.of(ben.client().plain(), storage).messages(to, MessageFilter.latest(5)));
    ada.grants(group, List.of(), List.of(key), ben);

    await(
        ChatClientImpl.of(ben.client().plain(), storage)
            .messages(to, MessageFilter.latest(5).withTimeRange(0, 1)));

    assertThat(
            await(
                    ChatClientImpl.of(ben.client().plain(), storage)
                        .search("kept", MessageFilter.latest(5)))
                .messages())
        .hasSize(1);
    assertThat(storage.history().needingKeys(group, Position.START, Position.END)).isEmpty();
  }

  @Test
  void with_three_message_days_and_a_clock_that_is_a_day_off_a_key_lasts_six_hours(
      @TempDir Path directory) {
    try (ClientTestNode brief = ClientTestNode.keeping(Duration.ofDays(3), directory, CLOCK);
        LyingNode says = new LyingNode(brief)) {
      says.change("/node", status -> status.put("message_days", 3));
      TestDevice reader = TestDevice.published(says.url(), CLOCK);
      DeviceStore store = PrivateNetworkUsers.storage().keys();
      SigningKey key = SigningKey.random();
      ClientOptions ahead =
          ClientOptions.of(says.url(), key)
              .withClock(InstantSource.offset(CLOCK, Duration.ofDays(1)))
              .withMaxClockCorrection(Duration.ofDays(2));
      TestDevice writer =
          new TestDevice(key, store, EncryptedClient.of(ParleyClientImpl.blocking(ahead), store));
      Hash group = reader.createsGroup(false, writer);

      writer.send(group, "one");
      CLOCK.advance(Duration.ofHours(5));
      reader.send(group, "two");
      assertThat(reader.keyIds(group)).hasSize(1);
      CLOCK.advance(Duration.ofHours(2));
      reader.send(group, "three");

      assertThat(reader.keyIds(group)).hasSize(2);
      assertThat(reader.texts(group)).containsExactly("one", "two", "three");
    }
  }

  @Test
  void a_new_secret_is_told_and_gets_the_keys_of_the_last_30_days() {
    ada.send(ben.recipient(), "old");
    CLOCK.advance(Duration.ofDays(31));
    ben.send(ada.recipient(), "recent");
    TestDevice phone = TestDevice.of(node.url(), CLOCK, ben.key(), DeviceStore.inMemory());
    await(phone.client().keys().reset(_ -> {}));

    phone.texts(ada.recipient());
    assertThat(await(phone.client().flushKeyExchange())).containsExactly(ada.recipient());
    ada.texts(ben.recipient());

    assertThat(anew(phone).texts(ada.recipient()))
        .containsExactly("[" + Protection.Reason.NO_KEY + "]", "recent");
    assertThat(await(ada.client().newSecrets(ben.recipient()))).containsOnlyKeys(ben.address());
    assertThatThrownBy(() -> ben.send(ada.recipient(), "from the old device"))
        .hasCauseInstanceOf(MissingKeysException.class);
  }
}
