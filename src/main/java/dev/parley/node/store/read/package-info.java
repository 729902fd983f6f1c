/// The read path: worker verticles that answer queries from the database.
@NullMarked
package dev.parley.node.store.read;

import org.jspecify.annotations.NullMarked;
