package dev.parley.node.bus.files;

import dev.parley.protocol.Bytes;
import org.jspecify.annotations.Nullable;

/// The bytes of a file's piece or piece list, if the node has them.
public record FileBytes(@Nullable Bytes bytes) {}
