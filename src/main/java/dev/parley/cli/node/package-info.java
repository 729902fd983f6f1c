/** The commands that run, inspect and repair a node. */
package dev.parley.cli.node;
