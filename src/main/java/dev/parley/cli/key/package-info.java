/// The `parley key` commands, and the unlocking of a user's key file.
@NullMarked
package dev.parley.cli.key;

import org.jspecify.annotations.NullMarked;
