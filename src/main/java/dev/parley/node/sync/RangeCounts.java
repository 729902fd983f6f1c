package dev.parley.node.sync;

import dev.parley.protocol.sync.Range;

/** How many records each node of a {@link Comparison} has in a range that differs. */
record RangeCounts(Range range, long left, long right) {}
