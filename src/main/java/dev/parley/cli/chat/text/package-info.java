/** The words that single commands and the interactive chat share: they read and describe things. */
package dev.parley.cli.chat.text;
