package dev.parley.client.content;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Identity;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The preconditions of a send, for optimistic concurrency control. If one fails, the node stores
/// nothing and responds with `moved_on`.
///
/// @param opsCursor the group has no ops after this cursor
/// @param rosterCursor the roster has no ops after this cursor
/// @param identities these users, at most two, have no newer identities
/// @param record the chat contains the message with this id
public record SendConditions(
    @Nullable String opsCursor,
    @Nullable String rosterCursor,
    @Nullable Map<Address, Identity.Version> identities,
    @Nullable Hash record) {

  public static final SendConditions NONE = new SendConditions(null, null, null, null);
}
