package dev.parley.node.bus.files;

import dev.parley.protocol.Bytes;
import org.jspecify.annotations.Nullable;

/** A piece or a list. */
public record FileBytes(@Nullable Bytes bytes) {}
