/// Coordination and readiness of a pool: the nodes that serve the same users, and share a secret.
@NullMarked
package dev.parley.node.pool;

import org.jspecify.annotations.NullMarked;
