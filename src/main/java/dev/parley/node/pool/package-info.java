/** What a node needs as one of a pool: the nodes behind one load balancer. */
package dev.parley.node.pool;
