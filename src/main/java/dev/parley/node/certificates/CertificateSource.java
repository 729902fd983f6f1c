package dev.parley.node.certificates;

import dev.parley.node.bus.Warning;
import org.jspecify.annotations.Nullable;

/** Supplies the HTTPS listener with certificates. One thread at a time calls what blocks. */
interface CertificateSource {

  /** Serves what is on the disk. Blocks, but uses no network. A failure stops the node's start. */
  void load() throws CertificateFailure;

  /** Whether {@link #update} has something to do. Not called while that runs. */
  boolean isDue();

  /** Looks for a newer certificate, and serves it. Blocks. */
  void update() throws InterruptedException;

  /** Why the last update failed; null if it did not. Thread-safe. */
  @Nullable Warning failure();
}
