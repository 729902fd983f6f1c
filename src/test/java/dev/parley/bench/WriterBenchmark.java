package dev.parley.bench;

import static dev.parley.Wait.await;

import dev.parley.OptionsEditor;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.Durability;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/// The writer, a record out of a batch: indexes, trees, one write to the database, one sync.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class WriterBenchmark {

  private static final int RECORDS = 512;

  @Param("ALWAYS")
  private Durability durability;

  /// How many records share one write and one fsync.
  @Param({"1", "8", "64", "512"})
  private int batch;

  private final SampleMessages samples = new SampleMessages();
  private Path directory;
  private Vertx vertx;
  private Store store;
  private Addresses addresses;
  private List<Submission> submissions;

  @Setup(Level.Iteration)
  public void open() throws IOException {
    directory = Files.createTempDirectory("parley-writer-benchmark");
    vertx = Vertx.vertx();
    BusCodec.registerAll(vertx.eventBus());
    addresses = Addresses.of(samples.node());
    StoreOptions options = OptionsEditor.with(StoreOptions.at(directory), "durability", durability);
    store = Store.open(options, InstantSource.system());
    await(store.deploy(vertx, addresses));
  }

  @Setup(Level.Invocation)
  public void fill() {
    submissions = Stream.generate(this::submission).limit(RECORDS / batch).toList();
  }

  private Submission submission() {
    List<SignedRecord> records =
        Stream.<SignedRecord>generate(samples::unstamped).limit(batch).toList();
    return new Submission(records, Source.LOCAL, true);
  }

  @TearDown(Level.Iteration)
  public void close() throws IOException {
    await(store.undeploy(vertx));
    store.close();
    await(vertx.close());
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    }
  }

  @Benchmark
  @OperationsPerInvocation(RECORDS)
  public void write() {
    for (Submission submission : submissions) {
      await(vertx.eventBus().request(addresses.writer(), submission));
    }
  }
}
