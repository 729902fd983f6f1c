/**
 * Gets and renews the certificate of the HTTPS listener: from an authority by ACME (RFC 8555), or
 * from the operator's files.
 */
package dev.parley.node.certificates;
