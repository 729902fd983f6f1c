/// The wire format of anti-entropy sync.
@NullMarked
package dev.parley.node.sync.wire;

import org.jspecify.annotations.NullMarked;
