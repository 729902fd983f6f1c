/** The fingerprints and range digests that anti-entropy sync compares. */
package dev.parley.protocol.sync;
