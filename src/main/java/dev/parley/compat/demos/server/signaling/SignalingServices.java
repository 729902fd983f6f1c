package dev.parley.compat.demos.server.signaling;

import dev.parley.node.bus.Addresses;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;

/// The dependencies of the signaling server.
///
/// @param options the server's options
/// @param addresses the event bus addresses of the mail store
/// @param server the node's peer id
/// @param clock the clock for timestamps of errors
/// @param meters the registry for metrics
public record SignalingServices(
    SignalingServerOptions options,
    Addresses addresses,
    String server,
    InstantSource clock,
    MeterRegistry meters) {}
