package dev.parley.client.network;

import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import org.jspecify.annotations.Nullable;

/// A person in a private network.
///
/// @param name from the person's verified identity, not escaped; empty if there is none
/// @param since in Unix milliseconds
/// @param invitedBy who added the person, or made the link; null for the root key
public record NetworkMember(
    Address address, String name, Role role, long since, @Nullable Address invitedBy) {}
