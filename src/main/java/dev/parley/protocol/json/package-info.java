/// The JSON forms of records, each with one class that writes and reads it.
@NullMarked
package dev.parley.protocol.json;

import org.jspecify.annotations.NullMarked;
