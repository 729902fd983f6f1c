/// The low-level Java client for a node's HTTP API; start with [ParleyClient]. The client signs
/// every request and verifies every record, so a node cannot forge messages.
@NullMarked
package dev.parley.client;

import org.jspecify.annotations.NullMarked;
