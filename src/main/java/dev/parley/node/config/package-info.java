/// Configuration: parses and validates the settings of a node, and turns them into typed options.
@NullMarked
package dev.parley.node.config;

import org.jspecify.annotations.NullMarked;
