package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.parley.ExpectedErrors;
import dev.parley.OwnJvm;
import dev.parley.node.bus.Refusal;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.server.HttpExchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/// Internal errors: the response of the client and the log of the operator.
@OwnJvm("it reads the log")
@ExpectedErrors("failed unexpectedly")
class FaultTest {

  private final Logger log = (Logger) LoggerFactory.getLogger(HttpExchange.class);
  private final ListAppender<ILoggingEvent> told = new ListAppender<>();
  private final FaultyStore store = new FaultyStore();
  private final HttpTestNode node = HttpTestNode.with(store, HttpTestNode.options());

  @BeforeEach
  void listen() {
    told.start();
    log.addAppender(told);
  }

  @AfterEach
  void close() {
    log.detachAppender(told);
    node.close();
  }

  @Test
  void the_answer_and_the_log_name_the_same_request() {
    // This store answers with something else than a page.
    Reply reply = new HttpTestUser(node).get("/conversations");

    String id = reply.header("x-request-id");
    assertThat(reply.code()).isEqualTo("internal");
    assertThat(reply.json().getString("detail")).contains(id);
    assertThat(told.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactly("request " + id + " (CONVERSATIONS) failed unexpectedly");
  }

  @Test
  void a_failure_in_an_asynchronous_step_is_logged_and_not_blamed_on_the_disk() {
    // This store answers with something else than a record.
    store.answersNonsense();
    Reply reply = new HttpTestUser(node).get("/records/" + "ab".repeat(32));

    assertThat(reply.code()).isEqualTo("internal");
    assertThat(told.list)
        .extracting(event -> event.getThrowableProxy().getClassName())
        .containsExactly(ClassCastException.class.getName());
  }

  @Test
  void a_full_disk_has_a_reason_that_programs_can_read() {
    store.fault.set(Refusal.DISK_FULL);
    HttpTestUser user = new HttpTestUser(node);
    Reply reply = user.send(user.address(), "hi");

    assertThat(reply.code()).isEqualTo("unavailable");
    assertThat(reply.json().getString("reason")).isEqualTo("disk_full");
  }

  @Test
  void an_unavailable_store_is_quoted_with_its_own_reason() {
    store.fault.set(Refusal.UNAVAILABLE);
    Reply reply = new HttpTestUser(node).get("/conversations");

    assertThat(reply.code()).isEqualTo("unavailable");
    assertThat(reply.json().getString("detail")).isEqualTo("asked to fail");
  }
}
