/** Authenticates HTTP requests: signature verification, replay protection and one-time codes. */
package dev.parley.node.http.authentication;
