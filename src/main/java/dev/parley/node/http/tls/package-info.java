/// TLS termination: protocol options, certificate selection and handshake limits.
@NullMarked
package dev.parley.node.http.tls;

import org.jspecify.annotations.NullMarked;
