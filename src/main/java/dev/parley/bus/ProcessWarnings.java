package dev.parley.bus;

import java.util.List;

/** The problems of what runs in this process alone: its extensions and its certificate. */
public record ProcessWarnings(List<Warning> warnings) {}
