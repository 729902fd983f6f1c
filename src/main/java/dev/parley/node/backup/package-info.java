/**
 * Backups of a data directory: making them, by command or on a schedule, checking and restoring
 * them. A backup needs nothing from the node but its files, so the node may be running or stopped.
 */
package dev.parley.node.backup;
