/** The commands for chatting. */
package dev.parley.cli.chat;
