/** The full-screen chat: a model that events change, views that draw it, and a terminal. */
package dev.parley.cli.chat.screen;
