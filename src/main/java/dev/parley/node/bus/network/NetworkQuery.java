package dev.parley.node.bus.network;

/// Asks for the [NetworkState].
public record NetworkQuery() {}
