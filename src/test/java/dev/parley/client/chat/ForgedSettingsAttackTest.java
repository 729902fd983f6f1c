package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Draft;
import dev.parley.client.devices.MapEntry;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.devices.WebSettings;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.TestStorage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Others try to change what a user's devices agree on.
@Tag("slow")
class ForgedSettingsAttackTest {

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

  private MapEntry block(Address user, long aheadMs) {
    return new MapEntry(4, user, all.clock.millis() + aheadMs, Bytes.of(new byte[] {1}));
  }

  @Test
  void entries_from_others_in_other_chats_unencrypted_or_postdated_are_ignored()
      throws InterruptedException {
    ChatUsers.Events events = new ChatUsers.Events(ada.chat);
    MapEntry entry = block(ben.address, 0);
    ben.sendsEntries(ben.chat, ada.dialog, entry);
    ada.sendsEntries(ada.chat, ben.dialog, entry);
    ada.sendsEntries(ada.chat, ada.dialog, block(ben.address, 300_000));
    Draft plain = Draft.control(ReadMessage.SHARED_SETTINGS, MapEntry.encode(List.of(entry)));
    await(ada.chat.encrypted().plain().send(ada.dialog, plain, WriteConcern.COMMITTED));
    ben.says(ada.dialog, "still here");

    assertThat(events.nextMessage().text()).isEqualTo("still here");
    assertThat(synced(ada.chat).blocked()).isEmpty();
  }

  @Test
  void a_replaced_secret_is_ignored_and_the_map_is_sent_with_the_new_one() {
    ada.sendsEntries(
        ada.chat, ada.dialog, new WebSettings(all.clock).nickname(ben.address, "Benny"));
    synced(ada.chat);
    ChatClientImpl thief = ada.start(ada.newStorage());
    ChatStorageImpl unaware = ada.newStorage();
    // It could be any time: a thief can backdate a message, and leave out its conditions.
    ada.sendsEntries(thief, ada.dialog, block(ben.address, 0));
    await(ada.chat.encrypted().keys().reset(_ -> {}));

    await(ada.start(unaware).devices().sync().otherwiseEmpty());
    assertThat(unaware.shared().entries()).isEmpty();
    assertThat(synced(ada.chat).blocked()).isEmpty();
    SharedSettings later = synced(ada.start(ada.newStorage()));
    assertThat(later.blocked()).isEmpty();
    assertThat(later.nicknames()).containsValue("Benny");
  }

  @Test
  void a_new_key_that_no_roster_names_joins_no_dialogs() {
    User mallory = all.user();
    ada.says(ben.dialog, "hello Ben");
    ada.sendsEntries(
        ada.chat, ada.dialog, new MapEntry(13, ben.address, all.clock.millis(), mallory.address));

    assertThat(synced(ada.chat).newKeys()).hasSize(1);
    assertThat(ada.reads(mallory.dialog)).isEmpty();
    assertThat(ada.inbox()).extracting(Conversation::peer).containsExactly(ben.address);
  }

  @Test
  void a_deletion_cannot_reach_into_the_future() {
    long nowMs = all.clock.millis();
    Bytes upTo = Bytes.of(ByteBuffer.allocate(9).putLong(Hlc.of(nowMs + Hlc.DAY_MS, 0)).array());
    ada.storage.shared().merge(List.of(new MapEntry(8, ben.address, nowMs, upTo)), nowMs);
    ben.says(ada.dialog, "hello");

    assertThat(ada.reads(ben.dialog)).hasSize(1);
  }

  @Test
  void a_stranger_adds_nothing_to_the_map() {
    await(ben.chat.setTimer(ada.dialog, Duration.ofHours(1)));
    ada.inbox();

    assertThat(await(ada.chat.timer(ben.dialog))).hasHours(1);
    assertThat(ada.storage.shared().entries()).isEmpty();
  }

  @Test
  void a_flood_of_entries_leaves_room_in_the_file_for_the_users_own_changes() {
    ChatStorageImpl storage = TestStorage.beside(directory.resolve("key"), ada.key);
    Bytes large = Bytes.of(new byte[1_024]);
    storage
        .shared()
        .merge(
            IntStream.range(0, 9_000)
                .mapToObj(i ->
                    new MapEntry(200, Bytes.of(ByteBuffer.allocate(4).putInt(i).array()), 1, large))
                .toList(),
            1);
    await(ada.start(storage).block(ben.address));

    assertThat(storage.shared().read().blocked()).containsExactly(ben.address);
  }
}
