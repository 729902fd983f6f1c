/// Request-response protocols with length-prefixed messages.
@NullMarked
package dev.parley.libp2p.request;

import org.jspecify.annotations.NullMarked;
