/** Fetches the pieces of files that this node lacks from its peers, and serves its own to them. */
package dev.parley.node.replication.files;
