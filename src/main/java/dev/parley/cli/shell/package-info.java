/** Infrastructure for all commands: argument parsing, terminal I/O, error handling and logging. */
package dev.parley.cli.shell;
