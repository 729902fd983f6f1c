/**
 * Compatibility with the protocols of other projects. Neither the node nor the client depends on
 * this package.
 */
package dev.parley.compat;
