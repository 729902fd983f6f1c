/// The signatures and the message encryption of the Demos messaging clients. Post-quantum
/// algorithms are slow, so don't call them on event loops.
@NullMarked
package dev.parley.compat.demos.proof;

import org.jspecify.annotations.NullMarked;
