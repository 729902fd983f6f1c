/**
 * The messaging servers for clients of Demos, as an extension of the node that no other part needs.
 */
package dev.parley.compat.demos;
