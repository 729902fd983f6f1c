/**
 * Peer authorization in a private network: admits only the roster's nodes, replicates the roster to
 * them, and dials them.
 */
package dev.parley.node.replication.roster;
