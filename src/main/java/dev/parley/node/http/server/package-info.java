/// The request pipeline: connection limits, rate limiting, CORS, routing and response writing.
@NullMarked
package dev.parley.node.http.server;

import org.jspecify.annotations.NullMarked;
