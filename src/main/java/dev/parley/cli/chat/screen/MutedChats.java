package dev.parley.cli.chat.screen;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/** The conversations in which only a mention rings the bell. They are stored on this device. */
public final class MutedChats {

  private final DeviceStore store;

  private volatile Set<Hash> muted;

  /**
   * Reads the list, which blocks.
   *
   * @param store contains the concatenated chat ids
   */
  public MutedChats(DeviceStore store) {
    this.store = store;
    this.muted = read(store.read());
  }

  boolean contains(Hash chat) {
    return muted.contains(chat);
  }

  /** Changes the list, which blocks. */
  synchronized void set(Hash chat, boolean isMuted) {
    muted =
        read(
            store.update(
                stored -> {
                  Set<Hash> all = read(stored);
                  return (isMuted ? all.add(chat) : all.remove(chat)) ? write(all) : stored;
                }));
  }

  private static Set<Hash> read(Bytes stored) {
    Set<Hash> chats = new HashSet<>();
    ByteBuffer in = ByteBuffer.wrap(stored.view());
    while (in.remaining() >= Hash.LENGTH) {
      byte[] chat = new byte[Hash.LENGTH];
      in.get(chat);
      chats.add(Hash.of(chat));
    }
    return chats;
  }

  private static Bytes write(Set<Hash> chats) {
    ByteBuffer out = ByteBuffer.allocate(chats.size() * Hash.LENGTH);
    chats.forEach(chat -> out.put(chat.view()));
    return Bytes.of(out.array());
  }
}
