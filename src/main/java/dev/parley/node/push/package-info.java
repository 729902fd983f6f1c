/// Web Push notifications (RFC 8030) for users whose web client is closed. They carry no payload.
@NullMarked
package dev.parley.node.push;

import org.jspecify.annotations.NullMarked;
