package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedFile;
import dev.parley.client.e2ee.GroupCache;
import dev.parley.client.history.LocalHistory;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import java.nio.file.Path;

/**
 * What a device stores for a {@link ChatClient}.
 *
 * @param keys the secrets for encrypted messages
 * @param notes the timers of dialogs, and the id of the user's last message in each chat
 * @param uploads the keys of unfinished uploads, so that a later process can resume them
 * @param history the messages that the user has read; null to keep none
 */
@Stable
public record ChatStorage(
    DeviceStore keys,
    GroupCache groups,
    BlockList blocked,
    DeviceStore notes,
    DeviceStore uploads,
    LocalHistory history) {

  /**
   * The encrypted files that {@code parley chat} keeps beside a key file: {@code FILE.e2ee}, {@code
   * FILE.groups}, {@code FILE.blocked}, {@code FILE.chats} and {@code FILE.uploads}. It keeps no
   * history.
   */
  public static ChatStorage beside(Path keyFile, SigningKey key) {
    return new ChatStorage(
        new EncryptedFile(sibling(keyFile, ".e2ee"), key),
        GroupCache.in(sibling(keyFile, ".groups"), key),
        new BlockList(new EncryptedFile(sibling(keyFile, ".blocked"), key)),
        new EncryptedFile(sibling(keyFile, ".chats"), key),
        new EncryptedFile(sibling(keyFile, ".uploads"), key),
        null);
  }

  private static Path sibling(Path file, String suffix) {
    return file.resolveSibling(file.getFileName() + suffix);
  }

  /** Storage that is lost when the program ends. */
  public static ChatStorage inMemory() {
    return new ChatStorage(
        DeviceStore.inMemory(),
        GroupCache.NONE,
        new BlockList(DeviceStore.inMemory()),
        DeviceStore.inMemory(),
        DeviceStore.inMemory(),
        null);
  }

  public ChatStorage withKeys(DeviceStore other) {
    return new ChatStorage(other, groups, blocked, notes, uploads, history);
  }

  public ChatStorage withHistory(LocalHistory other) {
    return new ChatStorage(keys, groups, blocked, notes, uploads, other);
  }

  /**
   * Searches the history of all chats, without the messages of blocked users. It needs no node. It
   * blocks; on an event loop, use {@link ChatClient#search}.
   *
   * @param words a message must contain all of them, ignoring case and accents
   * @throws IllegalStateException if there is no history; see {@link #withHistory}
   */
  public ChatPage search(String words, MessageFilter filter) {
    return search(words, null, null, filter);
  }

  /**
   * The same in one chat, of one author, or both; null means all. With either, the words may be
   * empty.
   */
  public ChatPage search(String words, Recipient chat, Address author, MessageFilter filter) {
    return new ChatSearch(this, groups::state, System.currentTimeMillis())
        .search(words, chat, author, filter);
  }
}
