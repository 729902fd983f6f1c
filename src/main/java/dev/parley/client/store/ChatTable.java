package dev.parley.client.store;

import dev.parley.client.Recipient;
import dev.parley.protocol.Bytes;
import java.util.List;
import java.util.function.Consumer;

/// Persists the [StoredChat] metadata of each known chat.
public final class ChatTable {

  private final Folder folder;

  ChatTable(Folder folder) {
    this.folder = folder;
  }

  public List<StoredChat> all() {
    return folder.all().stream().map(StoredChat::decode).toList();
  }

  /// Returns a chat's metadata, or defaults if none is stored.
  public StoredChat get(Recipient chat) {
    return decode(chat, folder.get(key(chat)));
  }

  /// Updates a chat's metadata, creating it if necessary.
  public void update(Recipient chat, Consumer<StoredChat> change) {
    folder.update(
        key(chat),
        stored -> {
          StoredChat changed = decode(chat, stored);
          change.accept(changed);
          return changed.encode();
        });
  }

  private static StoredChat decode(Recipient chat, Bytes stored) {
    return stored.isEmpty() ? new StoredChat(chat) : StoredChat.decode(stored);
  }

  private static Bytes key(Recipient chat) {
    return switch (chat) {
      case Recipient.Peer(var peer) -> peer;
      case Recipient.Group(var group) -> group;
    };
  }
}
