/// The stream multiplexer yamux 1.0: many streams over one channel, each with its own flow control.
@NullMarked
package dev.parley.libp2p.yamux;

import org.jspecify.annotations.NullMarked;
