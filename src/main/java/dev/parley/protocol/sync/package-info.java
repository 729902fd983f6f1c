/** What nodes compare to find differences: fingerprints, ranges of records, and their digests. */
package dev.parley.protocol.sync;
