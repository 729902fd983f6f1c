/// Direct encrypted sessions between two users without a node, compatible with p2p-chat.
@NullMarked
package dev.parley.compat.direct;

import org.jspecify.annotations.NullMarked;
