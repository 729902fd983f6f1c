/** The transports, TCP and WebSocket, on an event loop of Vert.x. */
package dev.parley.libp2p.net;
