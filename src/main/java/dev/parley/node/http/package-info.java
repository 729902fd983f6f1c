/// The HTTP server. Each event loop runs one [HttpVerticle], which authenticates requests and
/// reaches the store only over the event bus.
@NullMarked
package dev.parley.node.http;

import org.jspecify.annotations.NullMarked;
