/** {@code parley network}: the people, nodes and settings of a private network. */
package dev.parley.cli.network;
