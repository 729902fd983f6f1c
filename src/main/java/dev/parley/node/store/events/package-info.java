/** The feed of events that concern a user, live and from a cursor on. */
package dev.parley.node.store.events;
