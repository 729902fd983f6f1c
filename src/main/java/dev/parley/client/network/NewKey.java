package dev.parley.client.network;

import dev.parley.protocol.Address;
import org.jspecify.annotations.Nullable;

/**
 * Somebody in a private network has a new key.
 *
 * @param confirmedBy the admin who says so. If it is null, only the old key does, and that may be
 *     in the hands of a thief
 */
public record NewKey(Address old, Address key, @Nullable Address confirmedBy) {}
