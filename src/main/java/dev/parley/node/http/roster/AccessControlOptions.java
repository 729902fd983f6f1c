package dev.parley.node.http.roster;

import dev.parley.crypto.SigningKey;
import dev.parley.node.http.server.PeerAcceptor;
import dev.parley.node.pool.Pool;
import org.jspecify.annotations.Nullable;

/// The HTTP server's dependencies on the rest of the node.
///
/// @param key the node's key, which signs the invitations that members request
/// @param peers accepts the WebSockets of other nodes
/// @param pool the other nodes behind the same load balancer
public record AccessControlOptions(
    @Nullable SigningKey key, JoinListener joins, PeerAcceptor peers, Pool pool) {}
