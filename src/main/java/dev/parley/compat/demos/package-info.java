/// The Demos messaging servers, an optional extension of the node.
@NullMarked
package dev.parley.compat.demos;

import org.jspecify.annotations.NullMarked;
