package dev.parley.libp2p.request;

import dev.parley.libp2p.request.FramedStream.Prefix;

/// Options of a request-response protocol.
///
/// @param prefix the encoding of the length prefix
/// @param maxLength the longest request or response in bytes
/// @param timeoutMillis the timeout of a response; a stream that is idle for so long is reset
/// @param maxPending how many requests of one stream are handled in parallel; then backpressure
///   stops the peer
public record RequestOptions(Prefix prefix, int maxLength, long timeoutMillis, int maxPending) {

  public static final RequestOptions DEFAULT =
      new RequestOptions(Prefix.INT32, 1 << 20, 10_000, 16);

  public RequestOptions {
    if (maxLength < 0 || timeoutMillis < 1 || maxPending < 1) {
      throw new IllegalArgumentException(
          "the length, timeout and number of requests must be positive");
    }
  }

  public RequestOptions withPrefix(Prefix prefix) {
    return new RequestOptions(prefix, maxLength, timeoutMillis, maxPending);
  }

  public RequestOptions withMaxLength(int maxLength) {
    return new RequestOptions(prefix, maxLength, timeoutMillis, maxPending);
  }

  public RequestOptions withTimeoutMillis(long timeoutMillis) {
    return new RequestOptions(prefix, maxLength, timeoutMillis, maxPending);
  }

  public RequestOptions withMaxPending(int maxPending) {
    return new RequestOptions(prefix, maxLength, timeoutMillis, maxPending);
  }
}
