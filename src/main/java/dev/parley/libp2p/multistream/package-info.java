/// Protocol negotiation for connections and streams: multistream-select 1.0.
@NullMarked
package dev.parley.libp2p.multistream;

import org.jspecify.annotations.NullMarked;
