package dev.parley.node.http.server;

import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.records.Pieces;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Limits the bytes that one IP address may write at an open node. Keys cost nothing there, so a
/// quota for each user would stop nobody. Files have an allowance of the same size for themselves,
/// so that they never delay texts. Thread-safe.
public final class WriteLimit {

  /// The disk overhead of a record, excluding its content.
  private static final int RECORD_BYTES = 512;

  /// An op takes up to this many times its JSON on the disk, and a request may have a hundred.
  private static final int OP_FACTOR = 3;

  private final RateLimiter buckets;
  private final RateLimiter files;
  private final boolean isOff;
  private final ClientIp clientIp;

  /// @param bytesPerDay how much an address may write at once, and then again each day; 0 for no
  ///   limit
  public WriteLimit(long bytesPerDay, ClientIp clientIp, LongSupplier nanoTime) {
    int perSecond = Math.toIntExact(Math.max(1, bytesPerDay / TimeUnit.DAYS.toSeconds(1)));
    int burst = (int) Math.min(bytesPerDay, Integer.MAX_VALUE);
    this.isOff = bytesPerDay == 0;
    RateLimit limit = isOff ? RateLimit.OFF : new RateLimit(perSecond, burst);
    this.buckets = new RateLimiter("bytes", limit, nanoTime);
    this.files = new RateLimiter("files", limit, nanoTime);
    this.clientIp = clientIp;
  }

  public boolean isOff() {
    return isOff;
  }

  /// Charges a write to its IP address's daily quota. Throws if that is exhausted.
  public void charge(HttpCall call) {
    if (!call.endpoint().storesRecords()) {
      return;
    }
    int factor = call.endpoint().access() == Endpoint.Access.RECORD ? 1 : OP_FACTOR;
    int bytes = RECORD_BYTES + factor * call.body().length;
    long waitNanos = buckets.take(clientIp.of(call.exchange()), bytes);
    if (waitNanos > 0) {
      throw HttpError.tooMuchWritten(waitNanos);
    }
  }

  /// Charges a whole file to the IP address's quota when its record arrives, so that no upload
  /// stops halfway. Throws if the quota is exhausted. A failed call is refunded.
  ///
  /// @return a callback that refunds the charge
  public Runnable chargeFile(HttpCall call, long size) {
    if (isOff || size == 0) {
      return () -> {};
    }
    Object ip = clientIp.of(call.exchange());
    int bytes = (int) Math.min(Pieces.charged(size), Integer.MAX_VALUE);
    long waitNanos = files.take(ip, bytes);
    if (waitNanos > 0) {
      throw HttpError.tooMuchWritten(waitNanos);
    }
    call.exchange()
        .onError(code -> {
          if (code != ErrorCode.STORE_TIMEOUT) {
            files.giveBack(ip, bytes);
          }
        });
    return () -> files.giveBack(ip, bytes);
  }
}
