package dev.parley.node.bus;

/** Asks for the {@link NetworkState}. */
public record NetworkQuery() {}
