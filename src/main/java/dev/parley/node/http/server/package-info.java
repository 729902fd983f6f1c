/** The request pipeline: connection limits, rate limiting, CORS, routing and response writing. */
package dev.parley.node.http.server;
