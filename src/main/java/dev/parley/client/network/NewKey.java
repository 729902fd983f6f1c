package dev.parley.client.network;

import dev.parley.protocol.Address;
import org.jspecify.annotations.Nullable;

/**
 * A key change of a member of a private network.
 *
 * @param confirmedBy the admin who vouches for it. Without one, only the old key does, which may be
 *     stolen.
 */
public record NewKey(Address old, Address key, @Nullable Address confirmedBy) {}
