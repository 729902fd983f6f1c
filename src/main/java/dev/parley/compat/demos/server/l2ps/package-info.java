/// The L2PS messaging server: letters between Ed25519 keys of one network.
@NullMarked
package dev.parley.compat.demos.server.l2ps;

import org.jspecify.annotations.NullMarked;
