/**
 * What a user's devices agree on: contacts, blocks, mutes and more. The format is in the
 * documentation, under "Devices".
 */
package dev.parley.client.devices;
