/// The commands `parley listen` and `parley connect`, for direct p2p-chat sessions.
@NullMarked
package dev.parley.cli.direct;

import org.jspecify.annotations.NullMarked;
