/// A device's local storage: keys, settings, chats and messages in one SQLite database with
/// encrypted rows. All methods block, and none uses the network.
@NullMarked
package dev.parley.client.store;

import org.jspecify.annotations.NullMarked;
