/// The encodings that libp2p's protocols share: varints, length-prefixed frames, protobuf.
@NullMarked
package dev.parley.libp2p.wire;

import org.jspecify.annotations.NullMarked;
