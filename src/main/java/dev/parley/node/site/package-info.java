/// Serves the static site: the web client, the documentation with its search index, and the API
/// reference.
@NullMarked
package dev.parley.node.site;

import org.jspecify.annotations.NullMarked;
