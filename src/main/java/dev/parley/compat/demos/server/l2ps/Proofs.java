package dev.parley.compat.demos.server.l2ps;

import static dev.parley.compat.demos.server.l2ps.L2psError.Code.INVALID_PROOF;

import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.protocol.Bytes;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Authenticates clients by signed proofs. Unlike the original Demos server, it has replay
/// protection: a proof must be recent, and a registration proof is single-use. Used proofs are
/// persisted for a few minutes.
final class Proofs {

  /// The size of the replay cache per address. Proofs older than all cached ones are rejected.
  private static final int REMEMBERED = 16;

  /// The maximum clock skew between a proof's timestamp and the server.
  private static final long WINDOW_MS = 300_000;

  private static final int KEY_DIGITS = 64;

  private final InstantSource clock;
  private final MailClient mail;
  private final WorkerExecutor workers;
  private final Map<String, Future<?>> turns = new HashMap<>();

  Proofs(InstantSource clock, MailClient mail, WorkerExecutor workers) {
    this.clock = clock;
    this.mail = mail;
    this.workers = workers;
  }

  /// Verifies that one of these texts was signed; fails with the error response.
  ///
  /// @param address the key, as [PeerKey] writes it
  Future<Void> signed(String address, List<String> texts, String proof) {
    if (address.length() != KEY_DIGITS) {
      return Future.failedFuture(
          INVALID_PROOF.because("Proof verification error: an ed25519 key has 64 hex digits"));
    }
    byte[] key = HexFormat.of().parseHex(address);
    byte[] signature = bytes(PeerKey.withoutPrefix(proof));
    return workers
        .executeBlocking(() -> isSigned(key, texts, signature), false)
        .compose(right ->
            right
                ? Future.<Void>succeededFuture()
                : Future.failedFuture(INVALID_PROOF.because("Signature verification failed")));
  }

  private static boolean isSigned(byte[] key, List<String> texts, byte[] signature) {
    return texts.stream()
        .anyMatch(text ->
            ProofAlgorithm.ED25519.verify(key, text.getBytes(StandardCharsets.UTF_8), signature));
  }

  /// Decodes hex; ignores an odd digit at the end, and returns no bytes for invalid hex.
  private static byte[] bytes(String hex) {
    int digits = hex.length() / 2 * 2;
    boolean isHex = hex.chars().limit(digits).allMatch(HexFormat::isHexDigit);
    return isHex ? HexFormat.of().parseHex(hex, 0, digits) : new byte[digits / 2];
  }

  boolean isFresh(Request request) {
    long ms = request.timestampMs();
    return ms >= 0 && Math.abs(clock.millis() - ms) <= WINDOW_MS;
  }

  /// Rejects a replayed proof, and records a new one as used.
  Future<Void> firstUse(String realm, String address, Request request) {
    String turn = realm + '/' + address;
    Future<?> before = turns.getOrDefault(turn, Future.succeededFuture());
    Future<Void> mine =
        before.transform(_ ->
            mail.value(realm, address)
                .compose(known -> remember(realm, address, known, request.timestampMs())));
    turns.put(turn, mine);
    return mine.onComplete(_ -> turns.remove(turn, mine));
  }

  private Future<Void> remember(String realm, String address, Optional<Bytes> known, long ms) {
    TreeSet<Long> used = new TreeSet<>();
    known.ifPresent(bytes -> read(bytes, used));
    boolean full = used.size() == REMEMBERED;
    if (used.contains(ms) || full && ms < used.first()) {
      return Future.failedFuture(
          INVALID_PROOF.because("Proof verification error: this proof was already used"));
    }
    used.add(ms);
    if (full) {
      used.pollFirst();
    }
    return mail.setValue(realm, address, write(used));
  }

  /// Loads the timestamps of used proofs, and drops those that have expired anyway.
  private void read(Bytes bytes, TreeSet<Long> used) {
    long oldest = clock.millis() - WINDOW_MS;
    ByteBuffer times = ByteBuffer.wrap(bytes.view());
    while (times.remaining() >= Long.BYTES) {
      long ms = times.getLong();
      if (ms >= oldest) {
        used.add(ms);
      }
    }
  }

  private static Bytes write(TreeSet<Long> used) {
    ByteBuffer times = ByteBuffer.allocate(Long.BYTES * used.size());
    used.forEach(times::putLong);
    return Bytes.of(times.array());
  }
}
