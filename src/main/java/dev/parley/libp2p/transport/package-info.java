/** The abstractions that transports, security protocols and multiplexers implement. */
package dev.parley.libp2p.transport;
