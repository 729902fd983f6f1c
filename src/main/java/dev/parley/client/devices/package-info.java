/**
 * Replicates settings such as contacts, blocks and mutes between the devices of one user. The
 * protocol page "Devices" specifies the format.
 */
package dev.parley.client.devices;
