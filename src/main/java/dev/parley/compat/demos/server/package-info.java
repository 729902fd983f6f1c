/// What both Demos messaging servers share: a WebSocket server with limits against hostile clients,
/// JSON that is forwarded unchanged, and reliable delivery. The protocols are in the subpackages.
@NullMarked
package dev.parley.compat.demos.server;

import org.jspecify.annotations.NullMarked;
