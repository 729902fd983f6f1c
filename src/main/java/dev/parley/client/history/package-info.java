/**
 * A local history of the messages that a user has read. It keeps them longer than nodes do, and
 * works offline.
 */
package dev.parley.client.history;
