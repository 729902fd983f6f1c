package dev.parley.node.http.server;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import dev.parley.node.http.request.HttpError;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Token buckets by key, shared by all threads without locks. A bucket is a single number: the time
/// at which it will be full again.
public final class RateLimiter {

  /// The maximum number of token buckets. An evicted key restarts with a full bucket.
  static final int MAX_KEYS = 65_536;

  private static final CharSequence POLICY = HttpHeaders.createOptimized("ratelimit-policy");
  private static final CharSequence LIMIT = HttpHeaders.createOptimized("ratelimit");

  private static final long SECOND = 1_000_000_000L;

  private final Cache<Object, AtomicLong> fullAt;
  private final LongSupplier nanoTime;
  private final boolean off;
  private final String name;
  private final String policy;
  private final int burst;
  private final long tokenNanos;
  private final long bucketNanos;

  /// @param name the name of the limit in responses
  public RateLimiter(String name, RateLimit limit, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.off = limit.isOff();
    this.burst = limit.burst();
    this.tokenNanos = off ? 0 : Math.max(1, SECOND / limit.perSecond());
    this.bucketNanos = tokenNanos * burst;
    this.name = '"' + name + '"';
    this.policy = this.name + ";q=" + burst + ";w=" + seconds(bucketNanos);
    Ticker ticker = nanoTime::getAsLong;
    this.fullAt =
        Caffeine.newBuilder()
            .maximumSize(MAX_KEYS)
            // An idle bucket has refilled by this time, so evicting it changes nothing.
            .expireAfterAccess(Duration.ofNanos(2 * bucketNanos + SECOND))
            .executor(Runnable::run)
            .ticker(ticker)
            .build();
  }

  /// Takes tokens from the bucket of a key, at most as many as it can hold.
  ///
  /// @return 0 if there were enough, otherwise the nanoseconds until there are
  public long take(Object key, int tokens) {
    if (off) {
      return 0;
    }
    long now = nanoTime.getAsLong();
    AtomicLong bucket = fullAt.get(key, _ -> new AtomicLong(now));
    long cost = tokenNanos * Math.min(tokens, burst);
    while (true) {
      long known = bucket.get();
      long next = (known - now > 0 ? known : now) + cost;
      if (next - now > bucketNanos) {
        return next - now - bucketNanos;
      }
      if (bucket.compareAndSet(known, next)) {
        return 0;
      }
    }
  }

  /// Refunds tokens to a key's bucket.
  public void giveBack(Object key, int tokens) {
    AtomicLong bucket = fullAt.getIfPresent(key);
    if (bucket != null) {
      bucket.addAndGet(-tokenNanos * Math.min(tokens, burst));
    }
  }

  /// Charges tokens for work already done. The bucket may be overdrawn by up to its capacity.
  public void overdraw(Object key, int tokens) {
    if (off) {
      return;
    }
    long now = nanoTime.getAsLong();
    fullAt
        .get(key, _ -> new AtomicLong(now))
        .updateAndGet(known ->
            now + Math.min(2 * bucketNanos, Math.max(0, known - now) + tokenNanos * tokens));
  }

  /// Takes tokens for a request, and tells the client how many are left. Throws if there are too
  /// few.
  ///
  /// @param whose what the key is, for the error
  public void charge(Object key, int tokens, String whose, HttpServerResponse response) {
    long wait = take(key, tokens);
    putHeaders(key, response);
    if (wait > 0) {
      throw HttpError.rateLimited(whose, wait);
    }
  }

  /// Like [#charge] for one token, but leaves the token in the bucket.
  public void requireToken(Object key, String whose, HttpServerResponse response) {
    putHeaders(key, response);
    long wait = untilFull(key) + tokenNanos - bucketNanos;
    if (wait > 0) {
      throw HttpError.rateLimited(whose, wait);
    }
  }

  private long untilFull(Object key) {
    AtomicLong bucket = fullAt.getIfPresent(key);
    return bucket == null ? 0 : Math.max(0, bucket.get() - nanoTime.getAsLong());
  }

  /// Sets the RateLimit and RateLimit-Policy headers (an IETF draft).
  public void putHeaders(Object key, HttpServerResponse response) {
    if (off) {
      return;
    }
    long untilFull = untilFull(key);
    long left = Math.max(0, bucketNanos - untilFull) / tokenNanos;
    response.putHeader(POLICY, policy);
    response.putHeader(LIMIT, name + ";r=" + left + ";t=" + seconds(untilFull));
  }

  private static long seconds(long nanos) {
    return (nanos + SECOND - 1) / SECOND;
  }

  /// Number of buckets, after pending evictions.
  long keys() {
    fullAt.cleanUp();
    return fullAt.estimatedSize();
  }
}
