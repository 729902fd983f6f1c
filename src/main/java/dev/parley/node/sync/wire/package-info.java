/** The requests of sync, and the encoding of its frames. */
package dev.parley.node.sync.wire;
