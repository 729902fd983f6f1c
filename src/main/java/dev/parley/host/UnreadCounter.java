package dev.parley.host;

import static dev.parley.client.Procedures.await;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.UserSecret;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Counts a user's unread messages. The node's counts include what the web client hides or mutes,
/// and the user could never clear that. So they are corrected by her shared settings, which only
/// her secret decrypts. Thread-safe; the methods block.
final class UnreadCounter {

  private static final int PAGE = 200;

  /// Bounds the work for one count, since any user can add another to any number of groups.
  private static final int MAX_CHATS = 200;

  private static final int MAX_SETTINGS_PAGES = 50;

  private static final int CACHE_BYTES = 4 << 20;

  /// The heap that a cached entry needs besides its settings.
  private static final int ENTRY_BYTES = 256;

  private final ParleyClientImpl application;
  private final Roster roster;

  /// The settings by the id of the newest message in their user's own dialog.
  private final Cache<Hash, SharedSettings> cache =
      Caffeine.newBuilder()
          .maximumWeight(CACHE_BYTES)
          .<Hash, SharedSettings>weigher((_, settings) -> ENTRY_BYTES + settings.sizeInBytes())
          .executor(Runnable::run)
          .build();

  UnreadCounter(ParleyClientImpl application, Roster roster) {
    this.application = application;
    this.roster = roster;
  }

  int count(HostedAccount user) {
    if (!await(roster.statusOf(user.address())).isPerson()) {
      return 0;
    }
    ParleyClientImpl client = application.signedBy(user.key());
    List<Conversation> unread =
        await(client.conversations(MAX_CHATS, null)).conversations().stream()
            .filter(chat -> chat.unread() > 0)
            .toList();
    if (unread.isEmpty()) {
      return 0;
    }
    SharedSettings settings = settingsOf(client, user);
    Instant now = Instant.ofEpochMilli(client.nowMs());
    return unread.stream()
        .filter(chat -> !settings.isMuted(chat.recipient(), now))
        .mapToInt(chat -> countShown(client, chat, settings))
        .sum();
  }

  private SharedSettings settingsOf(ParleyClientImpl client, HostedAccount user) {
    Recipient ownDialog = new Recipient.Peer(user.address());
    List<Message> newest = await(client.recordPage(ownDialog, MessageFilter.latest(1))).records();
    if (newest.isEmpty()) {
      return SharedSettings.NONE;
    }
    Hash version = newest.getFirst().key();
    SharedSettings settings = cache.getIfPresent(version);
    if (settings == null) {
      UserSecret secret = UserSecret.of(user.secret().toArray());
      settings =
          SharedSettings.of(
              newestFirst(client, ownDialog, MAX_SETTINGS_PAGES), secret, client.nowMs());
      cache.put(version, settings);
    }
    return settings;
  }

  /// Leaves out the messages of blocked people, and those that the user has deleted with the chat.
  private static int countShown(
      ParleyClientImpl client, Conversation chat, SharedSettings settings) {
    Recipient with = chat.recipient();
    Set<Address> blocked = settings.blocked();
    boolean hasBlocked = chat.peer() == null ? !blocked.isEmpty() : blocked.contains(chat.peer());
    if (!hasBlocked && settings.deletedUpTo(with) < 0) {
      return chat.unread();
    }
    return (int)
        newestFirst(client, with, 1)
            .filter(message -> message.type() == Content.Type.TEXT.number())
            .filter(message -> !message.author().equals(client.address()))
            .limit(chat.unread())
            .filter(message -> !blocked.contains(message.author()))
            .filter(message -> !settings.isDeleted(with, message.hlc(), message.author()))
            .count();
  }

  /// Streams the messages of a chat, and fetches their pages on demand.
  private static Stream<Message> newestFirst(
      ParleyClientImpl client, Recipient chat, int maxPages) {
    MessageFilter first = MessageFilter.latest(PAGE);
    return Stream.iterate(
            await(client.recordPage(chat, first)),
            Objects::nonNull,
            page ->
                page.next() == null
                    ? null
                    : await(client.recordPage(chat, first.next(page.next()))))
        .limit(maxPages)
        .flatMap(page -> page.records().stream());
  }
}
