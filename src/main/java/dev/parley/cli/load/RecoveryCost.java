package dev.parley.cli.load;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.SigningKey;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Measures the CPU time of one secp256k1 signature recovery. Every signed request needs one, so
/// the ratio to it makes results from different machines comparable.
///
/// The speed of a shared machine varies, so the samples are taken while the benchmark runs.
public final class RecoveryCost implements AutoCloseable {

  private static final long PERIOD_MS = 500;
  private static final int SIGNATURES = 20;

  private final Secp256k1 curve = Secp256k1.load();
  private final byte[][] hashes = new byte[SIGNATURES][Secp256k1.HASH_LENGTH];
  private final byte[][] signatures = new byte[SIGNATURES][];
  private final List<Double> micros = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();

  /// Starts sampling in the background.
  @SuppressWarnings("FutureReturnValueIgnored") // The task runs until close().
  public RecoveryCost() {
    byte[] key = SigningKey.random().privateKey();
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < SIGNATURES; i++) {
      random.nextBytes(hashes[i]);
      signatures[i] = curve.signRecoverable(hashes[i], key);
    }
    sample();
    sampler.scheduleWithFixedDelay(this::sample, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  public double medianMicros() {
    return new Samples(List.copyOf(micros)).median();
  }

  @Override
  public void close() {
    sampler.shutdownNow();
  }

  private void sample() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadCpuTime();
    for (int i = 0; i < SIGNATURES; i++) {
      curve.recover(hashes[i], signatures[i], signatures[i][Secp256k1.SIGNATURE_LENGTH]);
    }
    micros.add((threads.getCurrentThreadCpuTime() - before) / 1e3 / SIGNATURES);
  }
}
