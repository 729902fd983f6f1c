/** The streams of live events. */
package dev.parley.node.http.events;
