package dev.parley.node.bus.files;

import dev.parley.protocol.Bytes;
import org.jspecify.annotations.Nullable;

/** A piece or a list; null if the node is missing it. */
public record FileBytes(@Nullable Bytes bytes) {}
