/** The commands and files for a user's signing key. */
package dev.parley.cli.key;
