/**
 * A local history of what a user has read. It outlives the time for which nodes keep messages, and
 * is there without a connection.
 */
package dev.parley.client.history;
