/** The read path: worker verticles that answer queries from the database. */
package dev.parley.node.store.read;
