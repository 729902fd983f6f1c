/// The membership CRDT: computes a group's members and roles from the graph of its signed ops.
@NullMarked
package dev.parley.protocol.membership;

import org.jspecify.annotations.NullMarked;
