package dev.parley.libp2p.host;

import dev.parley.libp2p.ConnectionLimits;
import dev.parley.libp2p.Loop;

/// The dependencies that all connections of a host share.
record HostContext(
    Loop loop, ConnectionLimits limits, ProtocolHandlers protocols, HostCounters counters) {}
