/**
 * Decides whether a node is local, private or open, founds or joins a private network, and signs
 * what a node must sign there.
 */
package dev.parley.node.membership;
