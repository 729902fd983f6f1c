/** The commands {@code parley listen} and {@code parley connect}, for direct p2p-chat sessions. */
package dev.parley.cli.direct;
