/// Materializes group membership from signed ops, and authorizes new ops.
@NullMarked
package dev.parley.node.store.group;

import org.jspecify.annotations.NullMarked;
