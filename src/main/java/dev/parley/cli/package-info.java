/** The command line: {@code main}, and one class per command. */
package dev.parley.cli;
