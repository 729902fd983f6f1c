/// The operator's commands, which run, inspect, back up and repair a node.
@NullMarked
package dev.parley.cli.node;

import org.jspecify.annotations.NullMarked;
