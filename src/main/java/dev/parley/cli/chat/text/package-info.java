/** Formats messages and notices for the terminal, and parses what users type. */
package dev.parley.cli.chat.text;
