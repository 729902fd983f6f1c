/** The command {@code parley demos}. */
package dev.parley.demos.cli;
