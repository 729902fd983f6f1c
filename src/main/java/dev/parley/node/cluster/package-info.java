/** Runs one node in several processes, over the clustered event bus of Vert.x. */
package dev.parley.node.cluster;
