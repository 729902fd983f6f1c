/**
 * Lets the users of an embedding application chat by its own login; start with {@link ChatHost}.
 */
@NullMarked
package dev.parley.host;

import org.jspecify.annotations.NullMarked;
