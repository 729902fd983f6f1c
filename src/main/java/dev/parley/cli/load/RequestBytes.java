package dev.parley.cli.load;

import dev.parley.client.WriteConcern;
import dev.parley.client.http.RequestSigner;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Builds complete signed HTTP requests in advance, so that the load loop only has to write bytes.
final class RequestBytes {

  private static final byte[] NO_BODY = new byte[0];
  private static final char[] LETTERS =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789 .".toCharArray();
  private static final int BINARY_TYPE = 100;
  private static final String BROWSER_ENCODINGS = "gzip, deflate, br, zstd";

  private final String host;
  private final String prefix;
  private final int size;
  private final boolean binary;
  private final boolean plain;

  RequestBytes(String host, String prefix, LoadPlan plan) {
    this.host = host;
    this.prefix = prefix;
    this.size = plan.size();
    this.binary = plan.binary();
    this.plain = plan.plain();
  }

  /// Builds a request that sends a message with random content.
  byte[] send(
      RequestSigner from,
      Address to,
      WriteConcern concern,
      SplittableRandom random,
      long timestamp) {
    String text = binary ? "" : randomText(random);
    Bytes control = binary ? randomBytes(random) : Bytes.EMPTY;
    int type = binary ? BINARY_TYPE : 0;
    Signed signed =
        from.record(timestamp, unsigned -> Message.dialog(to, type, text, control, unsigned))
            .signed();
    String path = "/dialogs/" + to + (binary ? "/control" : "/messages");
    String body =
        binary
            ? "{\"msg_type\":" + type + ",\"control\":\"" + base64(control) + "\"}"
            : "{\"text\":\"" + text + "\"}";
    return request("POST", path + concern.query(), signed, body);
  }

  /// Builds a request for the latest 50 messages with `peer`.
  byte[] latest(RequestSigner user, Address peer, long timestamp) {
    return get(user, "/dialogs/" + peer + "/messages?limit=50", timestamp);
  }

  byte[] inbox(RequestSigner user, long timestamp) {
    return get(user, "/conversations?limit=" + LoadPlan.INBOX_LINES, timestamp);
  }

  private byte[] get(RequestSigner user, String path, long timestamp) {
    return request("GET", path, user.request("GET", path, timestamp, NO_BODY), null);
  }

  private byte[] request(String method, String path, Signed signed, @Nullable String body) {
    StringBuilder text = new StringBuilder(600 + (body == null ? 0 : body.length()));
    text.append(method)
        .append(' ')
        .append(prefix)
        .append(path)
        .append(" HTTP/1.1\r\nHost: ")
        .append(host);
    text.append("\r\nX-User: ").append(signed.author());
    text.append("\r\nX-Ts: ").append(signed.originTs());
    text.append("\r\nX-Node: ").append(signed.origin());
    text.append("\r\nX-Sig: ").append(signed.requireSignature().toHex());
    text.append("\r\nX-Sig-Version: ").append(signed.version());
    if (!plain) {
      text.append("\r\nAccept-Encoding: ").append(BROWSER_ENCODINGS);
    }
    if (body != null) {
      text.append("\r\nContent-Type: application/json\r\nContent-Length: ").append(body.length());
    }
    text.append("\r\n\r\n").append(body == null ? "" : body);
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  private String randomText(SplittableRandom random) {
    char[] text = new char[size];
    for (int i = 0; i < size; i++) {
      text[i] = LETTERS[random.nextInt(LETTERS.length)];
    }
    return new String(text);
  }

  private Bytes randomBytes(SplittableRandom random) {
    byte[] bytes = new byte[size];
    for (int i = 0; i < size; i++) {
      bytes[i] = (byte) random.nextInt();
    }
    return Bytes.of(bytes);
  }

  private static String base64(Bytes bytes) {
    return Base64.getEncoder().encodeToString(bytes.view());
  }
}
