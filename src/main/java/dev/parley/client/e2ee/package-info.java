/**
 * End-to-end encryption of messages: the users' keys, and what nodes carry instead of the text. The
 * format is in the documentation, under "Encryption".
 */
package dev.parley.client.e2ee;
