/// Streaming readers and writers for CBOR and JSON.
@NullMarked
package dev.parley.protocol.codec;

import org.jspecify.annotations.NullMarked;
