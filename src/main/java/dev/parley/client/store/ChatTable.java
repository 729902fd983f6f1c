package dev.parley.client.store;

import dev.parley.client.Recipient;
import dev.parley.protocol.Bytes;
import java.util.List;
import java.util.function.Consumer;

/** The chats of which a device knows. */
public final class ChatTable {

  private final Folder folder;

  ChatTable(Folder folder) {
    this.folder = folder;
  }

  public List<StoredChat> all() {
    return folder.all().stream().map(StoredChat::decode).toList();
  }

  /** A chat that is not stored has only its recipient. */
  public StoredChat get(Recipient chat) {
    return decode(chat, folder.get(key(chat)));
  }

  /** Changes a chat, and stores it if it is new. */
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
    return chat instanceof Recipient.Peer peer ? peer.address() : ((Recipient.Group) chat).chat();
  }
}
