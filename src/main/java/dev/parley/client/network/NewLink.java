package dev.parley.client.network;

import dev.parley.crypto.JoinLink;

/**
 * A link that the user can pass on.
 *
 * @param link its {@link JoinLink#url} is what the user passes on
 * @param expires in Unix milliseconds
 * @param membersOnly whether it leads into a group only those who are in the private network
 *     already, because the user is no admin of the network
 * @param forAdmin whether the newcomer is to become an admin
 * @param needsApproval whether newcomers wait for an admin. Such a link has no limits, so {@code
 *     expires} and {@code uses} have the largest values of their types
 */
public record NewLink(
    JoinLink link,
    long expires,
    int uses,
    boolean membersOnly,
    boolean forAdmin,
    boolean needsApproval) {}
