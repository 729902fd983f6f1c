/** The rules of a chat, for user interfaces and bots: messages, replies, names and blocking. */
package dev.parley.client.chat;
