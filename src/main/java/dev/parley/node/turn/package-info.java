/// Access to the TURN server (RFC 8656) that relays calls: its URLs, temporary credentials, and TCP
/// forwarding from the HTTPS port.
@NullMarked
package dev.parley.node.turn;

import org.jspecify.annotations.NullMarked;
