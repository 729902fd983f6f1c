package dev.parley.node.bus.files;

import dev.parley.protocol.Bytes;

/** A piece or a list; null if the node lacks it. */
public record FileBytes(Bytes bytes) {}
