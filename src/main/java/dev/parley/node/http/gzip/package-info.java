/** Compresses responses. */
package dev.parley.node.http.gzip;
