/** The handlers of the core HTTP API: messages, groups, identities, files and node information. */
package dev.parley.node.http.api;
