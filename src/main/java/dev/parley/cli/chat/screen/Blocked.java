package dev.parley.cli.chat.screen;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The blocked users, whose conversations are hidden. The list is stored only on this device:
 * neither these users nor the node can see it.
 */
final class Blocked {

  private final DeviceStore store;
  private Set<Address> users;

  /**
   * @param store contains the concatenated addresses
   */
  Blocked(DeviceStore store) {
    this.store = store;
    this.users = read(store.read());
  }

  boolean contains(Address user) {
    return users.contains(user);
  }

  Set<Address> users() {
    return Set.copyOf(users);
  }

  void add(Address user) {
    change(all -> all.add(user));
  }

  void remove(Address user) {
    change(all -> all.remove(user));
  }

  private void change(Consumer<Set<Address>> change) {
    users =
        read(
            store.update(
                stored -> {
                  Set<Address> all = read(stored);
                  change.accept(all);
                  return write(all);
                }));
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
