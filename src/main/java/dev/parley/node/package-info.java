/// The API for embedding a node; start with [Parley].
///
/// Four verticles do the main work, and talk over the event bus: `http` authenticates and serves
/// clients, `store` persists records, `gossip` broadcasts them, and `sync` reconciles them with
/// peers. [dev.parley.node.startup.NodeParts] lists all components in start order.
@NullMarked
package dev.parley.node;

import org.jspecify.annotations.NullMarked;
