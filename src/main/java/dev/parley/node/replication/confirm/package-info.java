/**
 * Sends records to the nodes that the operator trusts, and waits until one confirms that it has
 * stored them. This is the part of {@code ?wait=replicated} that happens between nodes.
 */
package dev.parley.node.replication.confirm;
