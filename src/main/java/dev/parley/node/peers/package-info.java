/// Runs the node's libp2p host: bootstrapping, peer discovery and connection management.
@NullMarked
package dev.parley.node.peers;

import org.jspecify.annotations.NullMarked;
