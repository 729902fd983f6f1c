/// Formats messages and notices for the terminal, and parses what users type.
@NullMarked
package dev.parley.cli.chat.text;

import org.jspecify.annotations.NullMarked;
