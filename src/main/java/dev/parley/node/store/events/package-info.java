/**
 * Derives each user's event feed from the arrival log, for live delivery and for replay from a
 * cursor.
 */
package dev.parley.node.store.events;
