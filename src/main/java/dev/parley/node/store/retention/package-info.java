/// Deletes records that are older than the retention period, and reclaims their disk space.
@NullMarked
package dev.parley.node.store.retention;

import org.jspecify.annotations.NullMarked;
