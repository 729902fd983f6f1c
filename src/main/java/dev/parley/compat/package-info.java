/** Protocols of other projects that Parley also speaks. Neither node nor client needs them. */
package dev.parley.compat;
