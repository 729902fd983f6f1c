/// Event-bus messages and the client for reading and writing the content of attachments.
@NullMarked
package dev.parley.node.bus.files;

import org.jspecify.annotations.NullMarked;
