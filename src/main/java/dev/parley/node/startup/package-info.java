/** Starts the components of a node in dependency order, and stops them in reverse order. */
@NullMarked
package dev.parley.node.startup;

import org.jspecify.annotations.NullMarked;
