/// Wires the components of a node, starts them in dependency order, and stops them in reverse.
@NullMarked
package dev.parley.node.startup;

import org.jspecify.annotations.NullMarked;
