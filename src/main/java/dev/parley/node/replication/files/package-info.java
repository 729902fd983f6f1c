/** Replicates attachments: downloads missing pieces from peers, and serves local pieces to them. */
package dev.parley.node.replication.files;
