/// The signed records that nodes store and replicate, and their canonical encoding.
@NullMarked
package dev.parley.protocol.records;

import org.jspecify.annotations.NullMarked;
