/** The commands for direct sessions with p2p-chat. */
package dev.parley.cli.direct;
