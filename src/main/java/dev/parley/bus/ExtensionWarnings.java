package dev.parley.bus;

import java.util.List;

/** The problems of the extensions that run in this process. */
public record ExtensionWarnings(List<Warning> warnings) {}
