/// Lets the users of an embedding application chat by its own login; start with [ChatHost].
@NullMarked
package dev.parley.host;

import org.jspecify.annotations.NullMarked;
