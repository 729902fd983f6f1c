/**
 * All that a device stores, in one SQLite database: keys, settings, chats and messages. Each row is
 * encrypted. Nothing here asks a node, and all methods block.
 */
package dev.parley.client.store;
