/** Options and output formats that the commands for invite links share. */
package dev.parley.cli.link;
