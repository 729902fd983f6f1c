/// Backup and restore of a data directory, on demand or on a schedule. A backup reads only files,
/// so the node may be running or stopped.
@NullMarked
package dev.parley.node.backup;

import org.jspecify.annotations.NullMarked;
