package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import org.jspecify.annotations.Nullable;

/// A conversation in a user's inbox.
///
/// @param peer the other user of a dialog
/// @param title of a group or channel, empty for a dialog
/// @param accepted whether the user was active in it; otherwise it is a message request
/// @param last the newest visible message
/// @param unread the number of unread messages
/// @param unreadCapped whether there are more than `unread`
/// @param readPosition the HLC timestamp of the last message read, 0 for none
/// @param peerRead how far the peer has read
public record Conversation(
    Hash chat,
    ChatKind kind,
    @Nullable Address peer,
    String title,
    boolean accepted,
    @Nullable Preview last,
    int unread,
    boolean unreadCapped,
    long readPosition,
    @Nullable ReadPosition peerRead) {}
