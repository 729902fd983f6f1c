/// The `parley chat` commands, which send and read messages from terminals and scripts.
@NullMarked
package dev.parley.cli.chat;

import org.jspecify.annotations.NullMarked;
