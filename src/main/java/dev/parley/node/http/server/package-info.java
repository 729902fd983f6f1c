/** What every request passes: routing, limits, authentication, and the writing of the response. */
package dev.parley.node.http.server;
