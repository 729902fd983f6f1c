package dev.parley.bus;

/** Asks for a check of all tables of the database. It runs in the background. */
public record CheckTables() {}
