/** The entry point of the command line. Each subpackage implements one group of commands. */
package dev.parley.cli;
