/** Compresses responses quickly. */
package dev.parley.node.http.gzip;
