package dev.parley.node.bus.network;

/** Asks for the {@link NetworkState}. */
public record NetworkQuery() {}
