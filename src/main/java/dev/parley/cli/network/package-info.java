/**
 * The {@code parley network} commands, which administer the users, nodes and settings of a private
 * network.
 */
package dev.parley.cli.network;
