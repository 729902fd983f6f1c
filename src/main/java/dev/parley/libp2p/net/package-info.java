/** The TCP and WebSocket transports, on a Vert.x event loop. */
package dev.parley.libp2p.net;
