/// Runs one node in several processes, over the clustered event bus of Vert.x.
@NullMarked
package dev.parley.node.cluster;

import org.jspecify.annotations.NullMarked;
