/** The messages about the bytes of files, and the client that sends them. */
package dev.parley.node.bus.files;
