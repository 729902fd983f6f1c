/** The HTTP layer of the client: request signing, retries, failover and response parsing. */
package dev.parley.client.http;
