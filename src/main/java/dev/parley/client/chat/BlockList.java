package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The users whom the user has blocked. The list is stored only on this device: neither these users
 * nor the node can see it. The methods block; do not call them on event loops.
 */
@Stable
public final class BlockList {

  private final DeviceStore store;

  /**
   * @param store contains the concatenated addresses
   */
  public BlockList(DeviceStore store) {
    this.store = store;
  }

  /** Reads the list each time, since another process may have changed it. */
  public Set<Address> users() {
    return read(store.read());
  }

  public void add(Address user) {
    change(all -> all.add(user));
  }

  public void remove(Address user) {
    change(all -> all.remove(user));
  }

  private void change(Predicate<Set<Address>> change) {
    store.update(
        stored -> {
          Set<Address> all = read(stored);
          return change.test(all) ? write(all) : stored;
        });
  }

  private static Set<Address> read(Bytes stored) {
    Set<Address> users = new TreeSet<>();
    ByteBuffer in = ByteBuffer.wrap(stored.view());
    while (in.remaining() >= Address.LENGTH) {
      byte[] user = new byte[Address.LENGTH];
      in.get(user);
      users.add(Address.of(user));
    }
    return users;
  }

  private static Bytes write(Collection<Address> users) {
    ByteBuffer out = ByteBuffer.allocate(users.size() * Address.LENGTH);
    users.forEach(user -> out.put(user.view()));
    return Bytes.of(out.array());
  }
}
