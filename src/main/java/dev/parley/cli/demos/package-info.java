/**
 * The {@code parley demos} commands: clients of the Demos servers, and access to their audit log.
 */
package dev.parley.cli.demos;
