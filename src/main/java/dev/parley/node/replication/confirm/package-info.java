/// Synchronous replication for `?wait=replicated`: sends records to siblings, and waits for the
/// first acknowledgement.
@NullMarked
package dev.parley.node.replication.confirm;

import org.jspecify.annotations.NullMarked;
