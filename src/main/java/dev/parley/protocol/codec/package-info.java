/** Streaming readers and writers for CBOR and JSON. */
package dev.parley.protocol.codec;
