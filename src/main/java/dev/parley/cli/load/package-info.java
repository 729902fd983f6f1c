/** The load generator of {@code parley bench}: low overhead, and no coordinated omission. */
package dev.parley.cli.load;
