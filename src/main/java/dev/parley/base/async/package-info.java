/// Asynchronous control flow on Vert.x: loops over futures, paginated streams and on-demand timers.
@NullMarked
package dev.parley.base.async;

import org.jspecify.annotations.NullMarked;
