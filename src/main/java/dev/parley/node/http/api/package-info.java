/// The handlers of the core HTTP API: messages, groups, identities, files and node information.
@NullMarked
package dev.parley.node.http.api;

import org.jspecify.annotations.NullMarked;
