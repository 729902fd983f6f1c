/// Authenticates HTTP requests: signature verification, per-user rate limits, replay protection and
/// one-time codes.
@NullMarked
package dev.parley.node.http.authentication;

import org.jspecify.annotations.NullMarked;
