/** TLS for the node's own server: its options, and the certificates that handshakes use. */
package dev.parley.node.http.tls;
