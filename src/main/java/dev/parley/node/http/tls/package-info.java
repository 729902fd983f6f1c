/** TLS termination: protocol options, certificate selection and handshake limits. */
package dev.parley.node.http.tls;
