/** The membership CRDT: computes a group's members and roles from the graph of its signed ops. */
package dev.parley.protocol.membership;
