/** The {@code parley chat} commands, which send and read messages from terminals and scripts. */
package dev.parley.cli.chat;
