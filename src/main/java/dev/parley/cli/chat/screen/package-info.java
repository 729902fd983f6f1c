/** The full-screen chat: the state of the screen, views that draw it, and a terminal. */
package dev.parley.cli.chat.screen;
