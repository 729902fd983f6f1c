/**
 * The rules that turn the messages of a chat into what is shown, without I/O and without a clock.
 */
package dev.parley.client.conversation;
