package dev.parley.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.parley.OwnJvm;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@OwnJvm("it reads the log")
class BlockedThreadsTest {

  private final Logger log = (Logger) LoggerFactory.getLogger(BlockedThreads.class);
  private final ListAppender<ILoggingEvent> told = new ListAppender<>();
  private final BlockedThreads threads = new BlockedThreads();

  @BeforeEach
  void listen() {
    told.start();
    log.addAppender(told);
  }

  @AfterEach
  void leave() {
    log.detachAppender(told);
  }

  private void block(long millis) {
    Thread loop = new Thread(() -> {}, "vert.x-eventloop-thread-0");
    threads.blocked(loop, TimeUnit.MILLISECONDS.toNanos(millis));
  }

  @Test
  void a_blocked_event_loop_is_reported_once_in_plain_words() {
    block(150);
    block(2_300);
    block(3_300);

    assertThat(told.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactly(
            "clients and peers had to wait for 2.3 s: the machine is overloaded, or was"
                + " suspended");
  }
}
