/** The command {@code parley demos}. */
package dev.parley.cli.demos;
