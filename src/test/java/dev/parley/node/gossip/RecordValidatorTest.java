package dev.parley.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.parley.OwnJvm;
import dev.parley.libp2p.pubsub.Validation;
import dev.parley.node.bus.Refusal;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.replication.verification.WorkerPool;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@OwnJvm("it reads the log")
class RecordValidatorTest {

  private final Logger log = (Logger) LoggerFactory.getLogger(RecordValidator.class);
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private PeerNetwork network;

  @BeforeEach
  void open(@TempDir Path directory) {
    network = new PeerNetwork(directory, 1);
    logged.start();
    log.addAppender(logged);
  }

  @AfterEach
  void close() {
    log.detachAppender(logged);
    network.close();
  }

  @Test
  void a_bug_is_logged_once_with_its_stack() {
    assertThat(warningsAfter(new IllegalStateException("a bug")))
        .extracting(warning -> warning.getThrowableProxy().getMessage())
        .containsExactly("a bug");
  }

  @Test
  void overload_is_no_warning() {
    assertThat(warningsAfter(new RejectedExecutionException())).isEmpty();
    assertThat(warningsAfter(Refusal.OVERLOADED.toException("the queue is full"))).isEmpty();
  }

  /// Lets the validation of two messages fail.
  private List<ILoggingEvent> warningsAfter(Exception failure) {
    WorkerPool failing =
        new WorkerPool() {
          @Override
          public <T> Future<T> run(Callable<T> work) {
            return Future.failedFuture(failure);
          }
        };
    PeerNetwork.Peer node = network.start();
    RecordValidator validator =
        new RecordValidator(
            new RecordVerifier(node, null, failing),
            null,
            new GossipCounters(node.host().loop()),
            _ -> {});
    assertThat(validator.command(null).result()).isEqualTo(Validation.IGNORE);
    assertThat(validator.response(null).result()).isEqualTo(Validation.IGNORE);
    return logged.list.stream().filter(event -> event.getLevel() == Level.WARN).toList();
  }
}
