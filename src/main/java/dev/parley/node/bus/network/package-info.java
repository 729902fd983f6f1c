/** The messages about peers and the state of the network, and the client that sends them. */
package dev.parley.node.bus.network;
