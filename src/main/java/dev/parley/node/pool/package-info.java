/** Coordination and readiness of a pool: the nodes behind one load balancer. */
package dev.parley.node.pool;
