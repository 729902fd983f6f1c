/// Infrastructure for all commands: argument parsing, terminal I/O, error handling and logging.
@NullMarked
package dev.parley.cli.shell;

import org.jspecify.annotations.NullMarked;
