/** Decides whether a node is local, private or open, and founds or joins a private network. */
package dev.parley.node.network;
