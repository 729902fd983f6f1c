/**
 * The HTTP server: authentication, the signed API, monitoring and pages. Each event loop runs one
 * {@link dev.parley.node.http.HttpVerticle}, which talks to the store over the event bus only.
 */
package dev.parley.node.http;
