package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.MessageFilter;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedFile;
import dev.parley.client.e2ee.GroupCache;
import dev.parley.client.history.LocalHistory;
import dev.parley.client.history.SearchPage;
import dev.parley.crypto.SigningKey;
import java.nio.file.Path;
import java.util.List;

/**
 * What a device stores for a {@link ChatClient}.
 *
 * @param keys the secrets for encrypted messages
 * @param history the messages that the user has read; null to keep none
 */
@Stable
public record ChatStorage(
    DeviceStore keys, GroupCache groups, BlockList blocked, LocalHistory history) {

  /**
   * The encrypted files that {@code parley chat} keeps beside a key file: {@code FILE.e2ee}, {@code
   * FILE.groups} and {@code FILE.blocked}. It keeps no history.
   */
  public static ChatStorage beside(Path keyFile, SigningKey key) {
    return new ChatStorage(
        new EncryptedFile(sibling(keyFile, ".e2ee"), key),
        GroupCache.in(sibling(keyFile, ".groups"), key),
        new BlockList(new EncryptedFile(sibling(keyFile, ".blocked"), key)),
        null);
  }

  private static Path sibling(Path file, String suffix) {
    return file.resolveSibling(file.getFileName() + suffix);
  }

  /** Storage that is lost when the program ends. */
  public static ChatStorage inMemory() {
    return new ChatStorage(
        DeviceStore.inMemory(), GroupCache.NONE, new BlockList(DeviceStore.inMemory()), null);
  }

  public ChatStorage withKeys(DeviceStore other) {
    return new ChatStorage(other, groups, blocked, history);
  }

  public ChatStorage withHistory(LocalHistory other) {
    return new ChatStorage(keys, groups, blocked, other);
  }

  /**
   * Searches the history of all chats, without the messages of blocked users. It needs no node. It
   * blocks; on an event loop, use {@link ChatClient#search}.
   *
   * @param words a message must contain all of them, ignoring case and accents
   * @throws IllegalStateException if there is no history; see {@link #withHistory}
   */
  public ChatPage search(String words, MessageFilter filter) {
    if (history == null) {
      throw new IllegalStateException("this device keeps no history to search");
    }
    Blocking blocking = new Blocking(history.user(), blocked.users());
    SearchPage page = history.search(words, filter);
    List<ChatMessage> found =
        page.found().stream()
            .filter(one -> !blocking.hides(one.chat(), one.read().message().author()))
            .map(one -> ChatMessage.of(one.chat(), history.user(), one.read()))
            .toList();
    return new ChatPage(found, List.of(), page.next(), null, 0);
  }
}
