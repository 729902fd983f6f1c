/** Starts the components of a node in dependency order, and stops them in reverse order. */
package dev.parley.node.startup;
