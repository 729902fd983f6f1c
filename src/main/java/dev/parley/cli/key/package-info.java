/** The {@code parley key} commands, and the unlocking of a user's key file. */
package dev.parley.cli.key;
