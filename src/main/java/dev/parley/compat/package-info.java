/// Compatibility with the protocols of other projects. Neither the node nor the client depends on
/// this package.
@NullMarked
package dev.parley.compat;

import org.jspecify.annotations.NullMarked;
