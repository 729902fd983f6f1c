/// Authenticates the records that arrive by gossip or sync: verifies their signatures on a worker
/// pool, and submits the valid ones to the store.
@NullMarked
package dev.parley.node.replication.verification;

import org.jspecify.annotations.NullMarked;
