/** Runs the node's libp2p host: bootstrapping, peer discovery and connection management. */
package dev.parley.node.peers;
