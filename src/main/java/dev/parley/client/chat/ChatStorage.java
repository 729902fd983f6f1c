package dev.parley.client.chat;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedFile;
import dev.parley.client.e2ee.GroupCache;
import dev.parley.client.history.Kept;
import dev.parley.client.history.LocalHistory;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import java.nio.file.Path;
import java.util.List;

/**
 * What a device stores for a {@link ChatClient}.
 *
 * @param keys the secret for encrypted messages, and the keys of chats
 * @param shared what the user's devices agree on, such as contacts and blocks
 * @param notes the timers of dialogs, and the id of the user's last message in each chat
 * @param uploads the keys of unfinished uploads, so that a later process can resume them
 * @param nodes the other nodes of the network; null to use only the nodes in the options
 * @param history the messages that the user has read; null to keep none
 */
@Stable
public record ChatStorage(
    DeviceStore keys,
    GroupCache groups,
    DeviceMap shared,
    DeviceStore notes,
    DeviceStore uploads,
    DeviceStore nodes,
    LocalHistory history) {

  /**
   * The encrypted files that {@code parley chat} keeps beside a key file: {@code FILE.e2ee} with
   * {@code FILE.e2ee.d}, {@code FILE.groups}, {@code FILE.shared}, {@code FILE.chats}, {@code
   * FILE.uploads} and {@code FILE.nodes}. It keeps no history.
   */
  public static ChatStorage beside(Path keyFile, SigningKey key) {
    return new ChatStorage(
        new EncryptedFile(sibling(keyFile, ".e2ee"), key),
        GroupCache.in(sibling(keyFile, ".groups"), key),
        new DeviceMap(new EncryptedFile(sibling(keyFile, ".shared"), key)),
        new EncryptedFile(sibling(keyFile, ".chats"), key),
        new EncryptedFile(sibling(keyFile, ".uploads"), key),
        new EncryptedFile(sibling(keyFile, ".nodes"), key),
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
        new DeviceMap(DeviceStore.inMemory()),
        DeviceStore.inMemory(),
        DeviceStore.inMemory(),
        DeviceStore.inMemory(),
        null);
  }

  public ChatStorage withKeys(DeviceStore other) {
    return new ChatStorage(other, groups, shared, notes, uploads, nodes, history);
  }

  public ChatStorage withHistory(LocalHistory other) {
    return new ChatStorage(keys, groups, shared, notes, uploads, nodes, other);
  }

  public ChatStorage withNodes(DeviceStore other) {
    return new ChatStorage(keys, groups, shared, notes, uploads, other, history);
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

  /** The history; throws if there is none. */
  @Internal
  public LocalHistory requireHistory() {
    if (history == null) {
      throw new IllegalStateException("this device keeps no history");
    }
    return history;
  }

  /** Leaves out what the user has deleted with a chat, on any device. It blocks. */
  @Internal
  public List<Kept> withoutDeleted(Recipient chat, List<Kept> messages) {
    SharedSettings settings = shared.read();
    return messages.stream()
        .filter(kept -> !settings.isDeleted(chat, kept.posted().hlc(), kept.posted().author()))
        .toList();
  }
}
