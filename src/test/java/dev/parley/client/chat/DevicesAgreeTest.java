package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Draft;
import dev.parley.client.devices.DevicesClient;
import dev.parley.client.devices.MapEntry;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.devices.WebSettings;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Message;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Several devices of one user.
@Tag("slow")
class DevicesAgreeTest {

  @TempDir private Path directory;
  private ChatUsers all;
  private User ada;
  private User ben;

  @BeforeEach
  void start() {
    all = new ChatUsers(directory);
    ada = all.user();
    ben = all.user();
  }

  @AfterEach
  void stop() {
    all.close();
  }

  private static SharedSettings synced(ChatClientImpl device) {
    await(device.devices().sync());
    return await(device.devices().settings());
  }

  private int ownMessages() {
    return await(ada.chat.encrypted().plain().messages(ada.dialog, MessageFilter.latest(500)))
        .messages()
        .size();
  }

  private static List<Conversation> inbox(ChatClientImpl device) {
    return await(device.conversations(InboxFilter.ACCEPTED, 50, null)).page().conversations();
  }

  @Test
  void a_new_device_gets_every_choice_and_the_later_change_wins() {
    DevicesClient laptop = ada.chat.devices();
    Instant until = all.clock.instant().plusSeconds(3_600);
    WebSettings web = new WebSettings(all.clock);
    ada.sendsEntries(
        ada.chat,
        ada.dialog,
        web.nickname(ben.address, "Benny"),
        web.muted(ben.dialog, until),
        web.pinned(ben.dialog),
        web.noReadReceipts());
    await(laptop.listThisDevice("Laptop"));
    await(laptop.setVerified(ben.address, true));

    ChatClientImpl phone = ada.start(ada.newStorage());
    SharedSettings seen = synced(phone);
    assertThat(seen.nicknames()).containsEntry(ben.address, "Benny");
    assertThat(seen.verifiedAt(ben.address)).isPresent();
    assertThat(seen.isMuted(ben.dialog, until.minusSeconds(1))).isTrue();
    assertThat(seen.isMuted(ben.dialog, until)).isFalse();
    assertThat(seen.pinnedAt(ben.dialog)).isPresent();
    assertThat(seen.readReceipts()).isFalse();
    assertThat(WebSettings.deviceNames(seen)).containsExactly("Laptop");

    all.clock.advance(Duration.ofSeconds(1));
    ada.sendsEntries(phone, ada.dialog, web.archived(ben.dialog, 5), web.unpinned(ben.dialog));
    assertThatThrownBy(() -> await(phone.devices().listThisDevice("x".repeat(257))))
        .hasMessageContaining("256 bytes");
    await(phone.devices().listThisDevice("Phone"));
    synced(phone);
    seen = synced(ada.chat);
    assertThat(seen.isArchived(ben.dialog, 5, until)).isTrue();
    assertThat(seen.isArchived(ben.dialog, 6, until)).isFalse();
    assertThat(WebSettings.deviceNames(seen)).containsExactlyInAnyOrder("Laptop", "Phone");
  }

  @Test
  void the_messages_of_a_history_transfer_are_no_notes_to_self() {
    Draft transfer = Draft.of("", 9, Bytes.of(new byte[64]));
    await(ada.chat.encrypted().plain().send(ada.dialog, transfer, WriteConcern.COMMITTED));

    assertThat(ada.reads(ada.dialog)).isEmpty();
    assertThat(inbox(ada.chat)).isEmpty();
  }

  @Test
  void a_listening_device_applies_a_block_and_sees_no_message_for_it() throws InterruptedException {
    ChatUsers.Events bot = new ChatUsers.Events(ada.start(ada.newStorage()));
    assertThat(ownMessages()).isZero();

    await(ada.chat.block(ben.address));
    ben.says(ada.dialog, "hidden");
    assertThat(ada.inbox()).isEmpty();
    ada.says(ada.dialog, "buy rope");

    assertThat(bot.next())
        .isInstanceOfSatisfying(
            ChatEvent.Received.class, it -> assertThat(it.message().text()).isEqualTo("buy rope"));
    assertThat(await(ada.chat.messages(ada.dialog, MessageFilter.latest(50))).page().all())
        .hasSize(1);
    assertThat(ada.inbox()).extracting(row -> row.last().text()).containsExactly("buy rope");
  }

  @Test
  void contacts_timers_and_unknown_entries_outlive_the_messages() {
    MapEntry unknown = new MapEntry(200, ben.address, all.clock.millis(), ben.address);
    ada.sendsEntries(ada.chat, ada.dialog, unknown);
    await(ada.chat.setTimer(ben.dialog, Duration.ofHours(1)));
    long days = await(ada.chat.encrypted().plain().status()).getLong("message_days");
    int sent = ownMessages();
    all.clock.advance(Duration.ofDays(days / 2 - 1));
    synced(ada.chat);
    assertThat(ownMessages()).isEqualTo(sent);
    all.clock.advance(Duration.ofDays(3));
    synced(ada.chat);
    assertThat(ownMessages()).isEqualTo(sent + 1);

    // This node has what is left when the first messages have expired.
    ParleyClientImpl plain = ada.chat.encrypted().plain();
    Message newest =
        await(plain.recordPage(ada.dialog, MessageFilter.latest(1))).records().getFirst();
    Identity identity = await(plain.identity(ada.address)).orElseThrow();
    all.node.close();
    all.node = ClientTestNode.at(directory.resolve("later"), all.clock);
    all.node.receive(List.of(identity, newest));

    ChatStorageImpl storage = ada.newStorage();
    ChatClientImpl phone = ada.start(storage);
    synced(phone);
    assertThat(storage.shared().entries()).contains(unknown);
    assertThat(inbox(phone)).extracting(Conversation::peer).containsExactly(ben.address);
    assertThat(await(phone.timer(ben.dialog))).hasHours(1);
  }

  @Test
  void the_other_user_of_a_dialog_cannot_make_a_device_send_a_message_for_each_timer() {
    ada.says(ben.dialog, "hello");
    // Listing the chats makes Ben a contact, whose timers are shared.
    ada.inbox();
    IntConsumer benSetsTimer =
        hours -> {
          await(ben.chat.setTimer(ada.dialog, Duration.ofHours(hours)));
          ada.reads(ben.dialog);
          synced(ada.chat);
        };
    benSetsTimer.accept(1);
    int sent = ownMessages();

    IntStream.rangeClosed(2, 5).forEach(benSetsTimer);

    assertThat(ownMessages()).isEqualTo(sent);
    all.clock.advance(Duration.ofMinutes(10));
    assertThat(synced(ada.chat).hasUnsent()).isFalse();
    assertThat(ownMessages()).isEqualTo(sent + 1);
  }

  @Test
  void a_large_map_is_sent_in_parts_and_each_contact_is_listed_once() {
    ada.says(ben.dialog, "hello");
    ada.says(all.user().dialog, "hello");
    List<MapEntry> contacts =
        IntStream.range(0, 2_000)
            .mapToObj(i ->
                new MapEntry(
                    1,
                    Bytes.of(ByteBuffer.allocate(20).putInt(i).array()),
                    i,
                    Bytes.of(new byte[8])))
            .toList();
    ada.storage.shared().merge(contacts, all.clock.millis());
    synced(ada.chat);
    assertThat(ownMessages()).isEqualTo(3);

    ChatClientImpl phone = ada.start(ada.newStorage());
    synced(phone);
    List<Address> listed = new ArrayList<>();
    String after = null;
    do {
      ConversationPage page = await(phone.conversations(InboxFilter.ACCEPTED, 77, after)).page();
      page.conversations().forEach(row -> listed.add(row.peer()));
      after = page.next();
    } while (after != null);
    assertThat(listed).hasSize(2_002).doesNotHaveDuplicates();
  }

  @Test
  void a_change_without_a_node_is_sent_by_the_next_program() {
    ClientOptions nowhere =
        ClientOptions.of(URI.create("http://127.0.0.1:1"), ada.key).withClock(all.clock);
    await(ChatClientImpl.create(all.vertx, nowhere, ada.storage).block(ben.address));
    assertThat(ada.storage.shared().read().hasUnsent()).isTrue();

    assertThat(synced(ada.chat).hasUnsent()).isFalse();
    assertThat(synced(ada.start(ada.newStorage())).blocked()).containsExactly(ben.address);
  }

  @Test
  void a_chat_that_was_deleted_elsewhere_is_erased_permanently_and_returns_with_a_new_message() {
    Hash secret = ada.says(ben.dialog, "treasure");
    Bytes upTo =
        Bytes.of(ByteBuffer.allocate(9).putLong(ada.reads(ben.dialog).getFirst().hlc()).array());
    assertThat(ada.inbox()).hasSize(1);
    assertThat(ada.files()).contains("treasure");

    ada.sendsEntries(ada.chat, ada.dialog, new MapEntry(8, ben.address, all.clock.millis(), upTo));
    synced(ada.chat);
    all.clock.advance(Duration.ofSeconds(1));
    ada.sendsEntries(
        ada.chat, ada.dialog, new MapEntry(8, ben.address, all.clock.millis(), Bytes.EMPTY));
    synced(ada.chat);

    assertThat(ada.inbox()).isEmpty();
    assertThat(ada.reads(ben.dialog)).isEmpty();
    assertThat(ada.files()).doesNotContain("treasure");
    ben.replies(ada.dialog, secret, "where?");
    assertThat(ada.reads(ben.dialog)).singleElement().matches(reply -> !reply.quote().isKnown());
    assertThat(ada.inbox()).hasSize(1);
    assertThat(synced(ada.chat).isUnlisted(ben.dialog, 0)).isFalse();
  }
}
