/** The commands for chatting, and the interactive line mode. */
package dev.parley.cli.chat;
