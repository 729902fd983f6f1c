/// Options and output formats that the commands for invite links share.
@NullMarked
package dev.parley.cli.link;

import org.jspecify.annotations.NullMarked;
