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
import dev.parley.protocol.records.Message;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts a user's unread messages. The node's counts include what the web client hides or mutes,
 * and the user could never clear that. So they are corrected by her shared settings, which only her
 * secret decrypts. Thread-safe; the methods block.
 */
final class UnreadCounter {

  private static final int PAGE = 200;

  /** Bounds the work for one chat, which its members can fill at will. */
  private static final int MAX_PAGES = 50;

  private static final int CACHE_BYTES = 4 << 20;

  /** The heap that a cached entry needs besides its settings. */
  private static final int ENTRY_BYTES = 256;

  /**
   * @param lastHlc the HLC timestamp of the newest message in the user's own dialog
   */
  private record SettingsVersion(Address user, long lastHlc) {}

  private final ParleyClientImpl application;
  private final Roster roster;
  private final Cache<SettingsVersion, SharedSettings> cache =
      Caffeine.newBuilder()
          .maximumWeight(CACHE_BYTES)
          .<SettingsVersion, SharedSettings>weigher(
              (version, settings) -> ENTRY_BYTES + settings.sizeInBytes())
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
    List<Conversation> chats = await(client.allConversations(PAGE).collect(Collectors.toList()));
    List<Conversation> unread = chats.stream().filter(chat -> chat.unread() > 0).toList();
    if (unread.isEmpty()) {
      return 0;
    }
    SharedSettings settings =
        chats.stream()
            .filter(chat -> user.address().equals(chat.peer()))
            .findAny()
            .map(ownDialog -> settingsOf(client, user, ownDialog))
            .orElse(SharedSettings.NONE);
    Instant now = Instant.ofEpochMilli(client.nowMs());
    return unread.stream()
        .filter(chat -> !settings.isMuted(chat.recipient(), now))
        .mapToInt(chat -> countShown(client, chat, settings))
        .sum();
  }

  private SharedSettings settingsOf(
      ParleyClientImpl client, HostedAccount user, Conversation ownDialog) {
    SettingsVersion version = new SettingsVersion(user.address(), ownDialog.lastHlc());
    SharedSettings settings = cache.getIfPresent(version);
    if (settings == null) {
      UserSecret secret = UserSecret.of(user.secret().toArray());
      settings =
          SharedSettings.of(newestFirst(client, ownDialog.recipient()), secret, client.nowMs());
      cache.put(version, settings);
    }
    return settings;
  }

  /**
   * Leaves out the messages of blocked people, and those that the user has deleted with the chat.
   */
  private static int countShown(
      ParleyClientImpl client, Conversation chat, SharedSettings settings) {
    Recipient with = chat.recipient();
    Set<Address> blocked = settings.blocked();
    if (blocked.isEmpty() && settings.deletedUpTo(with) < 0) {
      return chat.unread();
    }
    return (int)
        newestFirst(client, with)
            .filter(message -> message.type() == Content.Type.TEXT.number())
            .filter(message -> !message.author().equals(client.address()))
            .limit(chat.unread())
            .filter(message -> !blocked.contains(message.author()))
            .filter(message -> !settings.isDeleted(with, message.hlc(), message.author()))
            .count();
  }

  /** Streams the messages of a chat, and fetches their pages on demand. */
  private static Stream<Message> newestFirst(ParleyClientImpl client, Recipient chat) {
    MessageFilter first = MessageFilter.latest(PAGE);
    return Stream.iterate(
            await(client.recordPage(chat, first)),
            Objects::nonNull,
            page ->
                page.next() == null
                    ? null
                    : await(client.recordPage(chat, first.next(page.next()))))
        .limit(MAX_PAGES)
        .flatMap(page -> page.records().stream());
  }
}
