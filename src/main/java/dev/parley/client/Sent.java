package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A message that a {@code ChatClient} has sent. */
@Stable
@NullMarked
public interface Sent {

  Receipt receipt();

  boolean isEncrypted();

  /** Whether later members of the group may get its key. */
  boolean isShared();

  /** Members who cannot read it yet, because they have no key. */
  List<Address> excluded();
}
