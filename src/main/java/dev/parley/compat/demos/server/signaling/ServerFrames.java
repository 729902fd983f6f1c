package dev.parley.compat.demos.server.signaling;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.codec.JsonWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Encodes the frames of the server.
final class ServerFrames {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private static final String QUESTION =
      "This is a debug question. What is your favorite programming language?";

  private ServerFrames() {}

  static byte[] error(ErrorType.Refused refused, @Nullable String messageId, Instant now) {
    JsonWriter text =
        frame("error", 192)
            .field("errorType", refused.type().name())
            .field("details", String.valueOf(refused.getMessage()))
            .field("timestamp", TIME.format(now));
    return end(withMessageId(text, messageId));
  }

  static byte[] registered(String clientId) {
    return end(frame("register", 96).field("success", true).field("clientId", clientId));
  }

  static byte[] challenge(String challenge) {
    return end(frame("register_challenge", 128).field("challenge", challenge));
  }

  static byte[] peers(Collection<String> ids) {
    JsonWriter text = frame("discover", 64 + 24 * ids.size()).name("peers").array();
    ids.forEach(text::string);
    return end(text.endArray());
  }

  static byte[] publicKey(String peer, Bytes key) {
    return end(
        frame("public_key_response", 96 + key.length())
            .field("peerId", peer)
            .name("publicKey")
            .json(key));
  }

  /// Encodes the stored key of an offline client, which the original Demos server does not offer.
  static byte[] keptPublicKey(String peer, Bytes key) {
    return end(
        frame("public_key_response", 112 + key.length())
            .field("peerId", peer)
            .name("publicKey")
            .json(key)
            .field("online", false));
  }

  static byte[] message(Bytes content, String from) {
    return end(
        frame("message", 96 + content.length())
            .name("message")
            .json(content)
            .field("fromId", from));
  }

  /// Encodes a message from the offline queue.
  ///
  /// @param ackId the id for the client's acknowledgement
  static byte[] message(Bytes content, String from, long sentAt, @Nullable String ackId) {
    JsonWriter text =
        frame("message", 160 + content.length())
            .name("message")
            .json(content)
            .field("fromId", from)
            .field("timestamp", sentAt);
    return end(ackId == null ? text : text.field("ackId", ackId));
  }

  static byte[] queued(String target, @Nullable String messageId) {
    JsonWriter text =
        frame("message_queued", 160)
            .field("targetId", target)
            .field("status", "offline")
            .field("message", "Message stored for offline delivery");
    return end(withMessageId(text, messageId));
  }

  /// Encodes the send confirmation, which only messages with an id receive.
  static byte[] sent(String target, String messageId, long timeMs) {
    JsonWriter text = frame("message_sent", 160).field("targetId", target);
    return end(withMessageId(text, messageId).field("timestamp", timeMs));
  }

  static byte[] disconnected(String peer) {
    return end(frame("peer_disconnected", 96).field("peerId", peer));
  }

  static byte[] question(String id) {
    return end(
        frame("server_question", 192)
            .field("questionId", id)
            .name("question")
            .object()
            .field("text", QUESTION)
            .end());
  }

  private static JsonWriter withMessageId(JsonWriter text, @Nullable String messageId) {
    return messageId == null ? text : text.field("messageId", messageId);
  }

  private static JsonWriter frame(String type, int expectedSize) {
    return JsonWriter.likeJavaScript(expectedSize)
        .object()
        .field("type", type)
        .name("payload")
        .object();
  }

  private static byte[] end(JsonWriter text) {
    return text.end().end().toBytes();
  }
}
