/** The connection between the nodes behind one load balancer. */
package dev.parley.node.pool;
