package dev.parley.client.network;

import dev.parley.protocol.Address;
import org.jspecify.annotations.Nullable;

/// A key change of a member of a private network.
///
/// @param confirmedBy the admin whose link has admitted the new key; null if the old key, which may
///   be stolen, has made that link itself
public record NewKey(Address old, Address key, @Nullable Address confirmedBy) {}
