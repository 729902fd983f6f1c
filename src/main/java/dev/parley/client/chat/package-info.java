/// The high-level API for bots and applications. [ChatClient] adds end-to-end encryption, local
/// storage and the conversation rules to the HTTP client.
@NullMarked
package dev.parley.client.chat;

import org.jspecify.annotations.NullMarked;
