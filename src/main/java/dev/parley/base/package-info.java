/** General-purpose building blocks: encodings, hashes, backoff, rate limiting and secret files. */
package dev.parley.base;
