/**
 * The implementation of the host: dials, accepts and limits connections, and dispatches streams to
 * protocol handlers.
 */
package dev.parley.libp2p.host;
