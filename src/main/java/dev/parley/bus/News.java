package dev.parley.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;

/**
 * A chat in which a user has received a message or an invitation.
 *
 * @param peer the other user of a dialog, null for a group or channel
 * @param invited whether the user was added to the chat; an invitation does not count as unread
 */
public record News(Hash chat, Address peer, boolean invited) {}
