/// The entry point of the command line. Each subpackage implements one group of commands.
@NullMarked
package dev.parley.cli;

import org.jspecify.annotations.NullMarked;
