/**
 * Keeps a device's store equal to its node: it takes records in, compares, and hands back what the
 * node has lost. The rules are in the documentation, under "A device is a replica". All methods
 * block, so only procedures call them.
 */
package dev.parley.client.sync;
