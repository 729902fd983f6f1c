/// The `parley bench` commands, which measure a node's throughput and latency.
@NullMarked
package dev.parley.cli.bench;

import org.jspecify.annotations.NullMarked;
