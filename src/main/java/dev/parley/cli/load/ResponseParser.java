package dev.parley.cli.load;

import static java.util.Objects.requireNonNull;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/// A minimal parser of HTTP/1.1 responses, which extracts the status, the error code and the
/// length. Bodies are counted, decompressed if necessary, and discarded.
final class ResponseParser {

  interface Sink {
    /// Receives one response. The error code is empty unless the body is an API error.
    void answered(int status, String errorCode, long bodyBytes);
  }

  /// The peer does not speak the HTTP that is expected here.
  static final class NotHttp extends RuntimeException {
    private static final long serialVersionUID = 1;

    NotHttp(String message) {
      super(message);
    }
  }

  private static final int MAX_HEAD = 16 * 1024;
  private static final String LENGTH = "\r\ncontent-length:";
  private static final Pattern CODING = Pattern.compile("\r\ncontent-encoding: (gzip|zstd)\r\n");
  private static final int MAX_COMPRESSED_BYTES = 8 << 20;
  private static final int MAX_ERROR_BYTES = 16 * 1024;
  private static final String CLOSE = "\r\nconnection: close\r\n";
  private static final Pattern ERROR_CODE = Pattern.compile("\"code\":\"([a-z_]{1,64})\"");

  private final byte[] head = new byte[MAX_HEAD];
  private int headLength;
  private int status;
  private long bodyLength;
  private long bodyLeft = -1;
  private boolean closing;

  /// The content coding of the body, null if it is not compressed.
  private @Nullable String coding;

  /// The body so far, null unless it is compressed or an error.
  private @Nullable ByteBuffer body;

  /// Consumes all of `in`, and reports each response that it completes.
  void feed(ByteBuffer in, Sink sink) {
    while (in.hasRemaining()) {
      if (bodyLeft < 0 && !readHead(in)) {
        return;
      }
      int skipped = (int) Math.min(bodyLeft, in.remaining());
      if (body != null) {
        body.put(in.slice(in.position(), skipped));
      }
      in.position(in.position() + skipped);
      bodyLeft -= skipped;
      if (bodyLeft == 0) {
        bodyLeft = -1;
        if (coding != null) {
          decompress(coding, requireNonNull(body).array());
        }
        sink.answered(status, errorCode(), bodyLength);
      }
    }
  }

  /// Whether the server has sent the last response of this connection.
  boolean isFinished() {
    return closing && bodyLeft < 0;
  }

  private String errorCode() {
    if (body == null || coding != null) {
      return "";
    }
    Matcher code = ERROR_CODE.matcher(new String(body.array(), StandardCharsets.UTF_8));
    return code.find() ? code.group(1) : "";
  }

  /// Fails unless the body can be decompressed.
  private static void decompress(String coding, byte[] body) {
    InputStream source = new ByteArrayInputStream(body);
    try (InputStream in =
        coding.equals("gzip")
            ? new GZIPInputStream(source, 8_192)
            : new ZstdInputStreamNoFinalizer(source, RecyclingBufferPool.INSTANCE)) {
      in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new NotHttp("a response is not valid " + coding + ": " + e.getMessage());
    }
  }

  private boolean readHead(ByteBuffer in) {
    while (in.hasRemaining()) {
      if (headLength == MAX_HEAD) {
        throw new NotHttp("a response's head is longer than " + MAX_HEAD + " bytes");
      }
      byte b = in.get();
      head[headLength++] = b;
      if (b == '\n' && endsHead()) {
        parse(new String(head, 0, headLength, StandardCharsets.ISO_8859_1));
        headLength = 0;
        if (status >= 200) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean endsHead() {
    return headLength >= 4
        && head[headLength - 2] == '\r'
        && head[headLength - 3] == '\n'
        && head[headLength - 4] == '\r';
  }

  private void parse(String text) {
    if (!text.startsWith("HTTP/1.1 ")) {
      throw new NotHttp("the answer is not HTTP/1.1");
    }
    status = (int) number(text, "HTTP/1.1 ".length());
    String lower = text.toLowerCase(Locale.ROOT);
    int length = lower.indexOf(LENGTH);
    boolean bodiless = status < 200 || status == 204 || status == 304;
    if (length < 0 && !bodiless) {
      throw new NotHttp("a response has no Content-Length");
    }
    bodyLength = bodiless ? 0 : number(text, length + LENGTH.length());
    bodyLeft = status < 200 ? -1 : bodyLength;
    closing = lower.contains(CLOSE);
    Matcher header = CODING.matcher(lower);
    coding = !bodiless && header.find() ? header.group(1) : null;
    if (coding != null && bodyLength > MAX_COMPRESSED_BYTES) {
      throw new NotHttp("a compressed response is longer than " + MAX_COMPRESSED_BYTES + " bytes");
    }
    boolean isError = status >= 400 && bodyLength <= MAX_ERROR_BYTES;
    body = coding != null || isError ? ByteBuffer.allocate((int) bodyLength) : null;
  }

  private static long number(String text, int from) {
    int start = from;
    while (text.charAt(start) == ' ') {
      start++;
    }
    int end = start;
    while (Character.isDigit(text.charAt(end))) {
      end++;
    }
    if (end == start || end - start > 10) {
      throw new NotHttp("a response has an invalid number");
    }
    return Long.parseLong(text.substring(start, end));
  }
}
