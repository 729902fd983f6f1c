/// Obtains and renews the node's TLS certificate, by ACME (RFC 8555) or from the operator's files.
@NullMarked
package dev.parley.node.certificates;

import org.jspecify.annotations.NullMarked;
