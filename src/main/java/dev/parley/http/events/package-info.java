/** The streams of live events. */
package dev.parley.http.events;
