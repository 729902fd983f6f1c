package dev.parley.client.network;

import dev.parley.crypto.JoinLink;

/// An invite link that the user can share.
///
/// @param link the link, which is shared as its [JoinLink#url]
/// @param expires in Unix milliseconds
/// @param membersOnly whether only existing members of the private network can use it, because its
///   creator is not a network admin
/// @param forAdmin whether the invitee is to become an admin
/// @param needsApproval whether invitees wait for an admin. Such a link has no limits, so `expires`
///   and `uses` have the largest values of their types.
public record NewLink(
    JoinLink link,
    long expires,
    int uses,
    boolean membersOnly,
    boolean forAdmin,
    boolean needsApproval) {}
