package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.LiveEvent;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.files.FileUpload;
import dev.parley.client.network.GroupListing;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.client.network.Purge;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.read.RecordSnapshot;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Account deletion and removal with data, at two nodes and on the devices of other members.
@Tag("slow")
class DeletedAccountTest {

  private static final List<String> NODES = List.of("first", "second");
  private static final byte[] PHOTO = new byte[300_000];

  @TempDir private Path directory;
  private PrivateNetworkUsers club;
  private Parley second;
  private ChatClientImpl ada;
  private ChatClientImpl oldDora;
  private ChatClientImpl dora;
  private Recipient.Group general;
  private Hash oldText;

  @BeforeEach
  void start() {
    club = new PrivateNetworkUsers(directory);
    second = club.network.addNode("second");
    ada = club.person("Ada", Role.ADMIN);
    general = new Recipient.Group(await(ada.network().autoJoin()).getFirst().chat());
    oldDora = club.person("Dora", Role.MEMBER);
    await(oldDora.network().createListed(ChatKind.GROUP, "Dora's", false, false));
    oldText = post(oldDora, "old");
    SigningKey next = SigningKey.random();
    club.succeed(oldDora, next);
    dora = club.chat(next, PrivateNetworkUsers.storage());
    await(dora.publishKey());
    post(dora, "new");
    assertThat(texts(ada, general)).containsExactly("new", "old");
    club.network.converged();
    await().until(() -> blobs().size() == 4);
  }

  @AfterEach
  void stop() {
    club.close();
  }

  private Hash post(ChatClientImpl user, String text) {
    await(user.network().autoJoin());
    await(user.setPicture(ProfilePictureAttackTest.PICTURE));
    return await(
            user.send(
                general,
                Outgoing.of(text)
                    .withFile(FileUpload.of("photo", PHOTO))
                    .withConcern(WriteConcern.COMMITTED)))
        .receipt()
        .key();
  }

  private static List<ChatMessage> messages(ChatClientImpl reader, Recipient chat) {
    await(reader.encrypted().readKeyChanges());
    return await(reader.messages(chat, MessageFilter.latest(20))).page().messages();
  }

  private static List<String> texts(ChatClientImpl reader, Recipient chat) {
    return messages(reader, chat).stream()
        .filter(ChatMessage::hasText)
        .map(ChatMessage::text)
        .toList();
  }

  private boolean hasErasedOldText() {
    return ada.storage().history().find(general.chat(), oldText).posted().erased() != null;
  }

  /// Returns the records of some users in the exports of both nodes, except for ops and grants.
  private List<SignedRecord> exported(ChatClientImpl... users) {
    return exportedWithGrants(users).stream()
        .filter(record -> !(record instanceof Message it && it.directive().isAddressed()))
        .toList();
  }

  private List<SignedRecord> exportedWithGrants(ChatClientImpl... users) {
    List<SignedRecord> records = new ArrayList<>();
    for (String node : NODES) {
      StoreOptions options =
          StoreOptions.at(NodeOptions.database(club.network.data(node)))
              .withNetwork(club.network.id());
      try (RecordSnapshot snapshot = RecordSnapshot.open(options)) {
        snapshot.forEach(records::add);
      }
    }
    List<Address> authors = Stream.of(users).map(ChatClientImpl::address).toList();
    records.removeIf(record -> record instanceof MemberOp || !authors.contains(record.author()));
    return records;
  }

  private static Stream<File> filesIn(File file) {
    File[] children = file.listFiles();
    return children == null
        ? Stream.of(file)
        : Stream.of(children).flatMap(DeletedAccountTest::filesIn);
  }

  private List<File> filesOfNodes(String folder) {
    return NODES.stream()
        .flatMap(node -> filesIn(club.network.data(node).resolve(folder).toFile()))
        .filter(File::isFile)
        .toList();
  }

  private List<File> blobs() {
    return filesOfNodes("files").stream().filter(file -> file.length() >= PHOTO.length).toList();
  }

  /// Searches both data directories for signatures, which no compression shortens.
  private List<File> filesWith(List<SignedRecord> records) throws IOException {
    List<File> found = new ArrayList<>();
    for (File file : filesOfNodes("")) {
      String content = latin1(Files.readAllBytes(file.toPath()));
      if (records.stream()
          .anyMatch(record ->
              content.contains(
                  latin1(record.signed().requireSignature().view()).substring(8, 40)))) {
        found.add(file);
      }
    }
    return found;
  }

  private static String latin1(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private void awaitOnlyInUndoFiles(List<SignedRecord> records) {
    await()
        .ignoreExceptionsInstanceOf(NoSuchFileException.class)
        .untilAsserted(() ->
            assertThat(filesWith(records))
                .hasSize(2)
                .allMatch(file -> file.getName().endsWith(".undo")));
  }

  @Test
  void after_seven_days_nothing_of_either_key_is_left_but_dialogs_on_devices() {
    Recipient dialog = new Recipient.Peer(dora.address());
    await(dora.send(new Recipient.Peer(ada.address()), "private"));
    await().until(() -> texts(ada, dialog).contains("private"));
    List<SignedRecord> hers = exported(oldDora, dora);
    assertThat(hers)
        .extracting(SignedRecord::domain)
        .contains(Domain.MESSAGES, Domain.FILES, Domain.IDENTITY);

    await(dora.network().deleteAccount());
    awaitOnlyInUndoFiles(hers);
    assertThat(messages(ada, general))
        .extracting(ChatMessage::deletedBy)
        .containsExactly(dora.address(), oldDora.address());
    assertThat(hasErasedOldText()).isFalse();

    club.clock.advance(Duration.ofDays(7));
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> filesOfNodes("purged").isEmpty() && blobs().isEmpty());
    await()
        .ignoreExceptionsInstanceOf(NoSuchFileException.class)
        .untilAsserted(() -> assertThat(filesWith(hers)).isEmpty());
    assertThat(exported(oldDora, dora)).isEmpty();
    assertThat(texts(ada, dialog)).containsExactly("private");
    assertThat(hasErasedOldText()).isTrue();
  }

  @Test
  void an_undo_restores_messages_files_and_identities_at_both_nodes() {
    List<SignedRecord> hers = exported(oldDora, dora);
    Hash deletion = await(dora.network().deleteAccount()).key();
    awaitOnlyInUndoFiles(hers);
    assertThat(texts(ada, general)).isEmpty();

    await(ada.network().undo(List.of(deletion)));
    await().until(() -> filesOfNodes("purged").isEmpty());

    assertThat(exported(oldDora, dora)).hasSameSizeAs(hers);
    assertThat(texts(ada, general)).containsExactly("new", "old");
    SigningKey newcomer = club.network.addPerson(Role.MEMBER);
    await(club.chat(newcomer, PrivateNetworkUsers.storage()).network().autoJoin());
    club.network.converged();
    for (Parley node : List.of(club.network.first(), second)) {
      ChatClientImpl reader =
          ChatClientImpl.of(club.at(node, newcomer), PrivateNetworkUsers.storage());
      for (ChatMessage message : messages(ada, general)) {
        assertThat(await(reader.read(message.downloads().getFirst()))).isEqualTo(PHOTO);
        assertThat(await(reader.picture(message.author()))).isPresent();
      }
    }
  }

  @Test
  void a_device_that_has_missed_the_undo_fetches_the_roster_before_it_erases() {
    Hash deletion = await(dora.network().deleteAccount()).key();
    assertThat(texts(ada, general)).isEmpty();
    await(NetworkClient.of(club.root()).undo(List.of(deletion)));

    club.clock.advance(Duration.ofDays(8));
    await(ada.encrypted().plain().procedures().run(ada.reader()::eraseDue));

    assertThat(texts(ada, general)).containsExactly("new", "old");
  }

  @Test
  void members_get_the_deletion_and_the_undo_as_events() {
    List<LiveEvent> events = new CopyOnWriteArrayList<>();
    SigningKey member = club.network.addPerson(Role.MEMBER);
    club.network.converged();
    ParleyClientImpl listener = club.at(second, member);
    listener.events().handler(events::add);
    await().until(() -> !events.isEmpty());

    Hash deletion = await(dora.network().deleteAccount()).key();
    Hash undo = await(ada.network().undo(List.of(deletion))).key();

    await()
        .untilAsserted(() ->
            assertThat(events)
                .filteredOn(GroupChangeImpl.class::isInstance)
                .map(event -> ((GroupChangeImpl) event).op().key())
                .contains(deletion, undo));
    await(listener.close());
  }

  @Test
  void a_newcomer_reads_what_others_have_encrypted_with_her_chat_key() {
    await()
        .until(() ->
            !await(dora.encrypted().readGroup(general.chat()))
                .membership(oldDora.address())
                .isMember());
    post(dora, "question");
    assertThat(texts(ada, general)).contains("question");
    await(ada.send(general, Outgoing.of("answer").withConcern(WriteConcern.COMMITTED)));
    assertThat(exportedWithGrants(ada))
        .as("Ada's own grants")
        .noneMatch(
            record -> record instanceof Message it && it.directive().to().contains(ada.address()));
    await(dora.network().deleteAccount());

    ChatClientImpl eve = club.person("Eve", Role.MEMBER);
    await(eve.network().autoJoin());

    await()
        .untilAsserted(() -> {
          for (ChatClientImpl user : List.of(eve, ada)) {
            messages(user, general);
            await(user.encrypted().flushKeyExchange());
          }
          assertThat(messages(eve, general))
              .extracting(ChatMessage::text)
              .containsExactly("answer");
        });
  }

  @Test
  void the_successor_deletes_a_text_of_the_old_key() {
    await(dora.encrypted().readKeyChanges());
    await(dora.delete(general, List.of(oldText)));

    assertThat(texts(ada, general)).containsExactly("new");
  }

  @Test
  void a_removal_with_data_covers_earlier_keys_and_their_listed_groups() {
    Purge data = await(ada.network().dataOf(dora.address()));
    await(ada.network().removeWithData(dora.address(), data));

    assertThat(club.people()).containsExactly(ada.address());
    assertThat(await(ada.network().listedGroups()))
        .extracting(GroupListing::title)
        .containsExactly("General");
    assertThat(messages(ada, general))
        .extracting(ChatMessage::deletedBy)
        .containsExactly(ada.address(), ada.address());
  }
}
