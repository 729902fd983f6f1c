/// Describes exceptions in words that an operator understands.
@NullMarked
package dev.parley.base.failure;

import org.jspecify.annotations.NullMarked;
