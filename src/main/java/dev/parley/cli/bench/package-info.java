/** The {@code parley bench} commands, which measure a node's throughput and latency. */
package dev.parley.cli.bench;
