/**
 * The peer-to-peer side of a private network: lets in only the nodes of the roster, exchanges the
 * roster with them, and finds them.
 */
package dev.parley.node.replication.roster;
