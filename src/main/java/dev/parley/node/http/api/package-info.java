/** The endpoints for messages, groups, users and the node itself. */
package dev.parley.node.http.api;
