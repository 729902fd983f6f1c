/// Replicates attachments: downloads missing pieces from peers, and serves local pieces to them.
@NullMarked
package dev.parley.node.replication.files;

import org.jspecify.annotations.NullMarked;
