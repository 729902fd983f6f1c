package dev.parley.cli.load;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.SigningKey;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Measures one secp256k1 signature recovery. Every signed request needs one, so the ratio to it
 * makes results from different machines comparable.
 */
public final class RecoveryCost {

  private static final int ROUNDS = 25;
  private static final int SIGNATURES = 200;

  private RecoveryCost() {}

  /** Returns the CPU time of a recovery in microseconds, from the least disturbed round. */
  public static double measure() {
    Secp256k1 curve = Secp256k1.load();
    byte[] key = SigningKey.random().privateKey();
    SplittableRandom random = new SplittableRandom(1);
    byte[][] hashes = new byte[SIGNATURES][Secp256k1.HASH_LENGTH];
    byte[][] signatures = new byte[SIGNATURES][];
    for (int i = 0; i < SIGNATURES; i++) {
      random.nextBytes(hashes[i]);
      signatures[i] = curve.signRecoverable(hashes[i], key);
    }
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    List<Double> micros = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      long before = threads.getCurrentThreadCpuTime();
      for (int i = 0; i < SIGNATURES; i++) {
        curve.recover(hashes[i], signatures[i], signatures[i][Secp256k1.SIGNATURE_LENGTH]);
      }
      micros.add((threads.getCurrentThreadCpuTime() - before) / 1e3 / SIGNATURES);
    }
    return Collections.min(micros);
  }
}
