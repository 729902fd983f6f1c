package dev.parley.node.monitoring;

import dev.parley.node.bus.RecoveryState;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.files.FileStats;
import dev.parley.node.bus.network.NetworkState;
import org.jspecify.annotations.Nullable;

/// The state of a node at one time.
///
/// @param recovery null if the store does not respond
/// @param networkAnswers if false, `network` is only the last known state
public record Observation(
    long nowMs,
    @Nullable StoreStats store,
    FileStats files,
    StoreCondition condition,
    @Nullable RecoveryState recovery,
    NetworkState network,
    boolean networkAnswers,
    ErrorCounters incidents,
    ApiState api) {}
