/// Derives each user's event feed from the arrival log, for live delivery and for replay from a
/// cursor.
@NullMarked
package dev.parley.node.store.events;

import org.jspecify.annotations.NullMarked;
