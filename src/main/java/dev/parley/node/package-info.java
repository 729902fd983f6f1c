/**
 * The API for embedding a node; start with {@link Parley}.
 *
 * <p>Four verticles do the main work, and talk over the event bus: {@code http} authenticates and
 * serves clients, {@code store} persists records, {@code gossip} broadcasts them, and {@code sync}
 * reconciles them with peers. {@link dev.parley.node.startup.NodeParts} lists all components in
 * start order.
 */
@NullMarked
package dev.parley.node;

import org.jspecify.annotations.NullMarked;
