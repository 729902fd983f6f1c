/// The HTTP layer of the client: request signing, retries, failover and response parsing.
@NullMarked
package dev.parley.client.http;

import org.jspecify.annotations.NullMarked;
