package dev.parley.bench;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// What a message of 256 bytes costs between the socket and the store, beside its signature.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class RecordBenchmark {

  private final SampleMessages samples = new SampleMessages();
  private final Message message = samples.stamped();
  private final String text = message.text();
  private final Signed signed = samples.signed(samples.user());
  private final byte[] encoded = RecordCodec.encode(message);

  @Benchmark
  public Message digestAndId() {
    return Message.dialog(message.peer(), 0, text, Bytes.EMPTY, signed);
  }

  @Benchmark
  public byte[] signingString() {
    return SigningString.ofRecord(message);
  }

  @Benchmark
  public byte[] encode() {
    return RecordCodec.encode(message);
  }

  @Benchmark
  public SignedRecord decode() {
    return RecordCodec.decode(Domain.MESSAGES, encoded);
  }
}
