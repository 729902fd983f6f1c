/**
 * Obtains and renews the node's TLS certificate, by ACME (RFC 8555) or from the operator's files.
 */
package dev.parley.node.certificates;
