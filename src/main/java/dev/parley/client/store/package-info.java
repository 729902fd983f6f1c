/**
 * A device's local storage: keys, settings, chats and messages in one SQLite database with
 * encrypted rows. All methods block, and none uses the network.
 */
package dev.parley.client.store;
