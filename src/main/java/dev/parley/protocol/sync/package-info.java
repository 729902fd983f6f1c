/// The fingerprints and range digests that anti-entropy sync compares.
@NullMarked
package dev.parley.protocol.sync;

import org.jspecify.annotations.NullMarked;
