package dev.parley.node.certificates;

import dev.parley.node.bus.Warning;
import org.jspecify.annotations.Nullable;

/// Supplies the HTTPS listener with certificates. Blocking methods are never called concurrently.
interface CertificateSource {

  /// Loads and serves the stored certificate. Blocks, but uses no network. A failure aborts the
  /// node's startup.
  void load() throws CertificateFailure;

  /// Whether [#update] has something to do. Not called while that runs.
  boolean isDue();

  /// Looks for a newer certificate, and serves it. Blocks.
  void update() throws InterruptedException;

  /// Returns why the last certificate update failed. Thread-safe.
  @Nullable Warning failure();
}
