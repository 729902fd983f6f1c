/**
 * Serves the static site: the web client, the documentation with its search index, and the API
 * reference.
 */
package dev.parley.node.site;
