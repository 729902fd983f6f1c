/**
 * The Java client for a node's HTTP API. It signs all requests and verifies all records, so it need
 * not trust the node.
 */
package dev.parley.client;
