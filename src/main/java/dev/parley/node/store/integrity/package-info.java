/// Verifies the checksums of the database, and that derived rows match the records.
@NullMarked
package dev.parley.node.store.integrity;

import org.jspecify.annotations.NullMarked;
