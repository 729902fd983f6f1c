/** How nodes come to hold the same records and files: the protocols between them, over libp2p. */
package dev.parley.node.replication;
