/** Runs the libp2p host of a node: whom it dials, how it finds more peers, and who may connect. */
package dev.parley.node.peers;
