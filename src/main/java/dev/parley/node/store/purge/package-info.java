/// Applies the purges of a private network: deletes the covered records, rejects them if they
/// arrive again, and restores them after an undo.
@NullMarked
package dev.parley.node.store.purge;

import org.jspecify.annotations.NullMarked;
