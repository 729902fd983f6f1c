/// The TCP and WebSocket transports, on a Vert.x event loop.
@NullMarked
package dev.parley.libp2p.net;

import org.jspecify.annotations.NullMarked;
