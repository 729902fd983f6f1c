/** Coordination and readiness of a pool: the nodes behind one load balancer. */
@NullMarked
package dev.parley.node.pool;

import org.jspecify.annotations.NullMarked;
