/// The abstractions that transports, security protocols and multiplexers implement.
@NullMarked
package dev.parley.libp2p.transport;

import org.jspecify.annotations.NullMarked;
