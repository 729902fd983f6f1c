package dev.parley.libp2p.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.libp2p.sim.Plaintext;
import dev.parley.libp2p.sim.SimNetwork;
import dev.parley.libp2p.sim.SimOptions;
import dev.parley.libp2p.sim.VirtualTime;
import dev.parley.libp2p.yamux.YamuxSession;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Questions between two hosts are answered in their order, or fail with a reason, in time.
class RequestsTest {

  private static final String PROTOCOL = "/test/ask/1";
  private static final RequestOptions OPTIONS = RequestOptions.DEFAULT.withMaxPending(4);

  private final VirtualTime time = new VirtualTime(1);
  private final SimNetwork network = new SimNetwork(time, SimOptions.DEFAULT);
  private Host asker;
  private Host answerer;

  @BeforeEach
  void start() {
    asker = host(1);
    answerer = host(2);
    Multiaddr address = answerer.addresses().getFirst().withPeer(answerer.peerId());
    Future<Connection> connecting = asker.connect(address);
    until(connecting::isComplete);
    assertThat(connecting.succeeded()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(Prefix.class)
  void each_request_uses_its_own_stream(Prefix prefix) {
    RequestOptions options = OPTIONS.withPrefix(prefix);
    serve(options, question -> Future.succeededFuture(question.copy().appendString("!")));
    Future<Buffer> answer = ask("hello", options);
    until(answer::isComplete);
    assertThat(answer.result()).hasToString("hello!");
    time.run(1_000);
    assertThat(asker.connection(answerer.peerId()).streams())
        .noneMatch(stream -> stream.protocol().equals(PROTOCOL));
  }

  @Test
  void an_unanswered_request_times_out() {
    serve(OPTIONS, _ -> Promise.<Buffer>promise().future());
    Future<Buffer> answer = ask("hello", OPTIONS);
    until(answer::isComplete);
    assertThat(reason(answer)).isEqualTo(Reason.TIMEOUT);
    time.run(20_000);
    assertThat(answerer.connection(asker.peerId()).streams())
        .noneMatch(stream -> stream.protocol().equals(PROTOCOL));
  }

  @Test
  void a_failed_answer_resets_the_stream() {
    serve(OPTIONS, _ -> Future.failedFuture("no"));
    Future<Buffer> failed = ask("hello", OPTIONS);
    until(failed::isComplete);
    assertThat(reason(failed)).isEqualTo(Reason.RESET);
  }

  @Test
  void a_handler_that_throws_resets_the_stream() {
    serve(
        OPTIONS,
        _ -> {
          throw new IllegalStateException("a fault of an application");
        });
    Future<Buffer> failed = ask("hello", OPTIONS);
    until(failed::isComplete);
    assertThat(reason(failed)).isEqualTo(Reason.RESET);
  }

  @Test
  void an_unsupported_protocol_gives_a_distinct_error() {
    Future<Buffer> failed = ask("hello", OPTIONS);
    until(failed::isComplete);
    assertThat(reason(failed)).isEqualTo(Reason.UNSUPPORTED);
  }

  @Test
  void a_request_that_is_too_long_is_refused() {
    serve(OPTIONS.withMaxLength(10), Future::succeededFuture);
    Future<Buffer> failed = ask("hello, hello, hello", OPTIONS);
    until(failed::isComplete);
    assertThat(reason(failed)).isEqualTo(Reason.RESET);
  }

  @Test
  void an_answer_that_is_too_long_is_a_violation() {
    serve(OPTIONS, _ -> Future.succeededFuture(Buffer.buffer(new byte[1_000])));
    Future<Buffer> failed = ask("hello", OPTIONS.withMaxLength(999));
    until(failed::isComplete);
    assertThat(reason(failed)).isEqualTo(Reason.VIOLATION);
  }

  @Test
  void pipelined_requests_are_answered_in_order() {
    List<Promise<Buffer>> open = new ArrayList<>();
    serve(OPTIONS, _ -> later(open));
    List<String> answers = new ArrayList<>();
    FramedStream stream = stream(answers);
    for (int i = 0; i < 3; i++) {
      stream.write(Buffer.buffer("question " + i));
    }
    stream.stream().end();
    time.run(1_000);
    open.get(2).complete(Buffer.buffer("third"));
    open.get(1).complete(Buffer.buffer("second"));
    time.run(1_000);
    assertThat(answers).isEmpty();
    open.get(0).complete(Buffer.buffer("first"));
    time.run(1_000);
    assertThat(answers).containsExactly("first", "second", "third", "end");
  }

  @Test
  void the_number_of_concurrent_requests_is_limited() {
    List<Promise<Buffer>> open = new ArrayList<>();
    serve(OPTIONS, _ -> later(open));
    List<String> answers = new ArrayList<>();
    FramedStream stream = stream(answers);
    for (int i = 0; i < 10; i++) {
      stream.write(Buffer.buffer("question"));
    }
    stream.stream().end();
    time.run(1_000);
    assertThat(open).hasSize(4);
    for (int i = 0; i < 10; i++) {
      open.get(i).complete(Buffer.buffer("answer"));
      time.run(100);
    }
    assertThat(answers).hasSize(11).endsWith("end");
  }

  @Test
  void answers_that_nobody_reads_are_not_piled_up() {
    int[] asked = {0};
    serve(
        OPTIONS,
        _ -> {
          asked[0]++;
          return Future.succeededFuture(Buffer.buffer(new byte[100_000]));
        });
    FramedStream stream = stream(new ArrayList<>());
    stream.pause();
    for (int i = 0; i < 1_000; i++) {
      stream.write(Buffer.buffer("question"));
    }
    time.run(5_000);
    assertThat(asked[0]).isLessThan(20);
    time.run(20_000);
    assertThat(answerer.connection(asker.peerId()).streams())
        .noneMatch(each -> each.protocol().equals(PROTOCOL));
  }

  @Test
  void an_idle_stream_is_reset() {
    serve(OPTIONS, Future::succeededFuture);
    List<String> answers = new ArrayList<>();
    stream(answers).stream().closeHandler(_ -> answers.add("closed"));
    time.run(12_000);
    assertThat(answers).containsExactly("closed");
  }

  @Test
  void answers_may_be_completed_on_another_turn_after_the_stream_is_gone() {
    List<Promise<Buffer>> open = new ArrayList<>();
    serve(OPTIONS, _ -> later(open));
    FramedStream stream = stream(new ArrayList<>());
    stream.write(Buffer.buffer("question"));
    time.run(100);
    stream.reset();
    time.run(100);
    open.getFirst().complete(Buffer.buffer("late"));
    time.run(100);
    assertThat(answerer.connection(asker.peerId()).isClosed()).isFalse();
  }

  private static Future<Buffer> later(List<Promise<Buffer>> open) {
    Promise<Buffer> promise = Promise.promise();
    open.add(promise);
    return promise.future();
  }

  private void serve(RequestOptions options, Function<Buffer, Future<Buffer>> answers) {
    Requests.serve(answerer, PROTOCOL, StreamLimits.DEFAULT, options, answers);
  }

  private Future<Buffer> ask(String question, RequestOptions options) {
    return Requests.request(asker, answerer.peerId(), PROTOCOL, Buffer.buffer(question), options);
  }

  private FramedStream stream(List<String> answers) {
    Future<Stream> opening = asker.open(answerer.peerId(), PROTOCOL);
    until(opening::isComplete);
    return new FramedStream(opening.result(), Prefix.INT32, 1 << 20)
        .endHandler(_ -> answers.add("end"))
        .handler(answer -> answers.add(answer.toString()));
  }

  private Host host(int n) {
    PrivateKey key = PrivateKey.generate(KeyType.ED25519, new Random(n));
    Loop loop = time.loop();
    String ip = "10.0.0." + n;
    Future<Host> starting =
        Libp2p.host(
            loop,
            network.transport(loop, ip),
            new Plaintext(key, List.of(YamuxSession.PROTOCOL)),
            HostOptions.of(key, Multiaddr.parse("/ip4/" + ip + "/tcp/4001")));
    until(starting::isComplete);
    return starting.result();
  }

  private void until(BooleanSupplier condition) {
    long end = time.now() + 60_000;
    while (!condition.getAsBoolean()) {
      if (time.now() > end || !time.step()) {
        throw new AssertionError("not so after " + time.now() + " ms");
      }
    }
  }

  private static Reason reason(Future<?> failed) {
    return ((Libp2pException) failed.cause()).reason();
  }
}
