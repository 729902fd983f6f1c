/** What all commands share: arguments, the terminal, output, errors and logging. */
package dev.parley.cli.shell;
