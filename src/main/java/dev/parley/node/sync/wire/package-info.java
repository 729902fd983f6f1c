/** The wire format of anti-entropy sync. */
package dev.parley.node.sync.wire;
