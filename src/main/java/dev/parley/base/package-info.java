/** What every room may use: encodings, hashes, limits and files, on the Java library alone. */
package dev.parley.base;
