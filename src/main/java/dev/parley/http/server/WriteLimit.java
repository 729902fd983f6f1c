package dev.parley.http.server;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the bytes that one IP address may write at an open node. Keys cost nothing there, so a
 * quota for each user would stop nobody. Thread-safe.
 */
public final class WriteLimit {

  /** What a record takes on the disk besides its content. */
  private static final int RECORD_BYTES = 512;

  /** An op takes up to this many times its JSON on the disk, and a request may have a hundred. */
  private static final int OP_FACTOR = 3;

  private final RateLimiter buckets;
  private final ClientIp clientIp;

  /**
   * @param bytesPerDay how much an address may write at once, and then again each day; 0 for no
   *     limit
   */
  public WriteLimit(long bytesPerDay, ClientIp clientIp, LongSupplier nanoTime) {
    int perSecond = Math.toIntExact(Math.max(1, bytesPerDay / TimeUnit.DAYS.toSeconds(1)));
    int burst = (int) Math.min(bytesPerDay, Integer.MAX_VALUE);
    this.buckets =
        new RateLimiter(
            "bytes", bytesPerDay == 0 ? RateLimit.OFF : new RateLimit(perSecond, burst), nanoTime);
    this.clientIp = clientIp;
  }

  /** Counts a call that stores records. Throws if its IP address has written too much. */
  public void charge(HttpCall call) {
    if (!call.endpoint().storesRecords()) {
      return;
    }
    int factor = call.endpoint().access() == Endpoint.Access.RECORD ? 1 : OP_FACTOR;
    int bytes = RECORD_BYTES + factor * call.body().length;
    long waitNanos = buckets.take(clientIp.of(call.request()), bytes);
    if (waitNanos > 0) {
      throw HttpError.tooMuchWritten(waitNanos);
    }
  }
}
