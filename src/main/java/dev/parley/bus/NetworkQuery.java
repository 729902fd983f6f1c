package dev.parley.bus;

/** Asks for the {@link NetworkState}. */
public record NetworkQuery() {}
