/** Utilities for all packages: encodings, hashes, rate limits and files. */
package dev.parley.base;
