/// General-purpose building blocks: encodings, hashes, backoff, rate limiting and secret files.
@NullMarked
package dev.parley.base;

import org.jspecify.annotations.NullMarked;
