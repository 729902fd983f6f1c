package dev.parley.node.monitoring;

import dev.parley.node.bus.files.FileStats;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToLongFunction;

/// The metrics of attachment storage.
public final class FileMetrics {

  private final MeterRegistry registry;
  private volatile FileStats stats = FileStats.NONE;

  public FileMetrics(MeterRegistry registry) {
    this.registry = registry;
    gauge("parley.files.stored", "Files on the disk, also unfinished ones", FileStats::files);
    gauge("parley.files.disk", "Bytes of their pieces", FileStats::bytes);
    gauge("parley.files.held", "Bytes of purged files, kept for an undo", FileStats::heldBytes);
    gauge(
        "parley.files.disk.low",
        "1 while pieces are refused for lack of free space",
        all -> all.diskLow() ? 1 : 0);
    counter("parley.files.written", "Bytes of new pieces", FileStats::writtenBytes);
    counter(
        "parley.files.read", "Bytes of pieces read for clients and peers", FileStats::readBytes);
    counter("parley.files.damaged", "Damaged pieces and lists, dropped", FileStats::damaged);
    counter("parley.files.freed", "Files deleted because they were not live", FileStats::freed);
  }

  /// Sets the values for the next scrape.
  public void update(FileStats latest) {
    stats = latest;
  }

  private void gauge(String name, String description, ToLongFunction<FileStats> value) {
    Gauge.builder(name, this, own -> value.applyAsLong(own.stats))
        .description(description)
        .register(registry);
  }

  private void counter(String name, String description, ToLongFunction<FileStats> value) {
    FunctionCounter.builder(name, this, own -> value.applyAsLong(own.stats))
        .description(description)
        .register(registry);
  }
}
