/// Clients of the two Demos messaging servers: signaling, with chosen names, and L2PS, with keys as
/// addresses. They reconnect automatically, and limit the memory that a server can fill.
@NullMarked
package dev.parley.compat.demos.client;

import org.jspecify.annotations.NullMarked;
