/// The implementation of the host: dials, accepts and limits connections, and dispatches streams to
/// protocol handlers.
@NullMarked
package dev.parley.libp2p.host;

import org.jspecify.annotations.NullMarked;
