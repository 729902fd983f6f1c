/** The Demos messaging servers, an optional extension of the node. */
package dev.parley.compat.demos;
