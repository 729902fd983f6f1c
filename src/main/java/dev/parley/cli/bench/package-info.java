/** The commands that measure a node. */
package dev.parley.cli.bench;
