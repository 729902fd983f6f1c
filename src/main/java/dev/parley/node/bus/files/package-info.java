/** Event-bus messages and the client for reading and writing the content of attachments. */
package dev.parley.node.bus.files;
