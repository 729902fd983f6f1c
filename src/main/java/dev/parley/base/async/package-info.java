/**
 * Asynchronous control flow on Vert.x: loops over futures, paginated streams and on-demand timers.
 */
package dev.parley.base.async;
