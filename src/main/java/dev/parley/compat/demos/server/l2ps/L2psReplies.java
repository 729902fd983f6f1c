package dev.parley.compat.demos.server.l2ps;

import dev.parley.compat.demos.bus.LetterPage;
import dev.parley.compat.demos.bus.LetterPage.Kept;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.codec.JsonWriter;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Encodes the frames of the server: responses with the id of their request, and unsolicited
/// frames.
final class L2psReplies {

  /// The size of a frame without its payload.
  private static final int FRAME = 192;

  private static final int ADDRESS = 68;

  private final InstantSource clock;

  L2psReplies(InstantSource clock) {
    this.clock = clock;
  }

  byte[] error(L2psError refused, @Nullable Bytes requestId) {
    return frame(
        "error",
        requestId,
        FRAME,
        json -> {
          json.field("code", refused.code().name())
              .field("message", String.valueOf(refused.getMessage()));
          if (refused.retryAfterMs() > 0) {
            json.field("retryAfterMs", refused.retryAfterMs());
          }
        });
  }

  byte[] registered(
      @Nullable Bytes requestId, String address, String uid, Collection<String> peers) {
    return frame(
        "registered",
        requestId,
        FRAME + ADDRESS * peers.size(),
        json -> {
          json.field("success", true).field("publicKey", address).field("l2psUid", uid);
          list(json.name("onlinePeers"), peers);
        });
  }

  byte[] discovered(@Nullable Bytes requestId, Collection<String> peers) {
    return frame(
        "discover_response",
        requestId,
        FRAME + ADDRESS * peers.size(),
        json -> list(json.name("peers"), peers));
  }

  byte[] publicKey(@Nullable Bytes requestId, String asked, @Nullable String found) {
    return frame(
        "public_key_response",
        requestId,
        FRAME,
        json -> {
          json.field("targetId", asked);
          if (found == null) {
            json.name("publicKey").nullValue();
          } else {
            json.field("publicKey", found);
          }
        });
  }

  /// Encodes the response to a send.
  ///
  /// @param duplicate whether the same message was sent before
  byte[] accepted(@Nullable Bytes requestId, String hash, boolean isQueued, boolean duplicate) {
    return frame(
        isQueued ? "message_queued" : "message_sent",
        requestId,
        FRAME + hash.length(),
        json -> {
          json.field("messageHash", hash);
          json.field(isQueued ? "status" : "l2psStatus", isQueued ? "queued" : "submitted");
          if (duplicate) {
            json.field("duplicate", true);
          }
        });
  }

  byte[] history(@Nullable Bytes requestId, String uid, LetterPage page) {
    int size = page.letters().stream().mapToInt(letter -> 640 + letter.content().length()).sum();
    return frame(
        "history_response",
        requestId,
        FRAME + size,
        json -> {
          json.name("messages").array();
          page.letters().forEach(letter -> letter(json, uid, letter));
          json.endArray().field("hasMore", page.more());
        });
  }

  private static void letter(JsonWriter json, String uid, Kept letter) {
    json.object()
        .field("id", letter.id())
        .field("from", letter.from())
        .field("to", letter.to())
        .field("messageHash", letter.hash())
        .name("encrypted")
        .json(letter.content())
        .field("l2psUid", uid)
        .field("l2psTxHash", letter.record().toHex())
        .field("timestamp", letter.timeMs())
        .field("status", letter.status().name().toLowerCase(Locale.ROOT))
        .end();
  }

  /// Encodes a message for its recipient, live or from the offline queue.
  ///
  /// @param ackId the id for the client's acknowledgement
  byte[] message(
      String from, Bytes encrypted, String hash, boolean offline, @Nullable String ackId) {
    return frame(
        "message",
        null,
        FRAME + ADDRESS + 6 * hash.length() + encrypted.length(),
        json -> {
          json.field("from", from)
              .name("encrypted")
              .json(encrypted)
              .field("messageHash", hash)
              .field("offline", offline);
          if (ackId != null) {
            json.field("ackId", ackId);
          }
        });
  }

  byte[] joined(String address) {
    return frame("peer_joined", null, FRAME, json -> json.field("publicKey", address));
  }

  byte[] left(String address) {
    return frame("peer_left", null, FRAME, json -> json.field("publicKey", address));
  }

  private byte[] frame(
      String type, @Nullable Bytes requestId, int size, Consumer<JsonWriter> payload) {
    JsonWriter json = JsonWriter.likeJavaScript(size);
    json.object().field("type", type).name("payload").object();
    payload.accept(json);
    json.end().field("timestamp", clock.millis());
    if (requestId != null) {
      json.name("requestId").json(requestId);
    }
    return json.end().toBytes();
  }

  private static void list(JsonWriter json, Collection<String> texts) {
    json.array();
    texts.forEach(json::string);
    json.endArray();
  }
}
