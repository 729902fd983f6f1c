package dev.parley.compat.demos.server.l2ps;

import dev.parley.node.bus.Addresses;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;

/// The dependencies of the L2PS server.
///
/// @param options the server's options
/// @param addresses the event bus addresses of the mail store
/// @param server the node's peer id, used to name the worker threads
/// @param clock the clock for timestamps of frames and for checking proofs
/// @param meters the registry for metrics
public record L2psServices(
    L2psServerOptions options,
    Addresses addresses,
    String server,
    InstantSource clock,
    MeterRegistry meters) {}
