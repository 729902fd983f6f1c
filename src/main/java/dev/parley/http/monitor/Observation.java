package dev.parley.http.monitor;

import dev.parley.bus.NetworkState;
import dev.parley.bus.StoreCondition;
import dev.parley.bus.StoreStats;
import dev.parley.bus.files.FileStats;
import dev.parley.http.server.Incidents;

/**
 * The state of a node at one time.
 *
 * @param networkAnswers if false, {@code network} is only the last known state
 */
public record Observation(
    long nowMs,
    StoreStats store,
    FileStats files,
    StoreCondition condition,
    NetworkState network,
    boolean networkAnswers,
    Incidents incidents) {}
