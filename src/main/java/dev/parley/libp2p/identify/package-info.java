/// The identify protocol, which exchanges keys, addresses and supported protocols, and the ping
/// protocol, which checks liveness.
@NullMarked
package dev.parley.libp2p.identify;

import org.jspecify.annotations.NullMarked;
