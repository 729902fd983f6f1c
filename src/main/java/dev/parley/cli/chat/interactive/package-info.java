/** The interactive chat: its model and slash commands, and the mode that prints line after line. */
package dev.parley.cli.chat.interactive;
