package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A message that a {@code ChatClient} has sent.
 *
 * @param isShared whether later members of the group may get its key
 * @param excluded members who cannot read it yet, because they have no key
 */
@Stable
@NullMarked
public record Sent(
    Receipt receipt, boolean isEncrypted, boolean isShared, List<Address> excluded) {}
