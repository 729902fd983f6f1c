package dev.parley.node.monitoring;

/// Counters of what went wrong since the start.
///
/// @param overloaded requests that were refused because the node was busy
/// @param limited requests that were refused because their user or address sent too many
/// @param internal requests that failed by a fault of the node
/// @param connections connections that were closed because there were too many
public record ErrorCounters(long overloaded, long limited, long internal, long connections) {}
