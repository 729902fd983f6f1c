/** What the commands for links share: their options, and how links are shown. */
package dev.parley.cli.link;
