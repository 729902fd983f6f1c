/**
 * Replicates settings such as contacts, blocks and mutes between the devices of one user. The
 * protocol page "Multi-device sync" specifies the format.
 */
package dev.parley.client.devices;
