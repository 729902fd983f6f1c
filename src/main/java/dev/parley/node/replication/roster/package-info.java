/// Peer authorization in a private network: admits only the roster's nodes, replicates the roster
/// to them, and dials them.
@NullMarked
package dev.parley.node.replication.roster;

import org.jspecify.annotations.NullMarked;
