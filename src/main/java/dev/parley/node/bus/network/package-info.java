/** Event-bus messages and the client for querying and controlling peers. */
package dev.parley.node.bus.network;
