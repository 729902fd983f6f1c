/** The messages that ask for a second node's confirmation of records. */
package dev.parley.node.bus.confirm;
