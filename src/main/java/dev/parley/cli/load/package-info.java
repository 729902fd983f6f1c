/// The load generator of `parley bench`: low overhead, and no coordinated omission.
@NullMarked
package dev.parley.cli.load;

import org.jspecify.annotations.NullMarked;
