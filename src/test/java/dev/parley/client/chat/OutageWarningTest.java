package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.parley.OwnJvm;
import dev.parley.Wait;
import dev.parley.client.ClientOptions;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

@OwnJvm("it reads the log")
@ExtendWith(VertxExtension.class)
class OutageWarningTest {

  @Test
  void a_bot_with_a_wrong_url_logs_one_warning(Vertx vertx) throws Exception {
    Semaphore requests = new Semaphore(0);
    HttpServer other =
        await(
            vertx
                .createHttpServer()
                .requestHandler(request ->
                    request.response().setStatusCode(404).end().onComplete(_ -> requests.release()))
                .listen(0, "127.0.0.1"));
    URI url = URI.create("http://127.0.0.1:" + other.actualPort());
    BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            warnings.add(event.getFormattedMessage());
          }
        };
    appender.start();
    Logger log = (Logger) LoggerFactory.getLogger(ChatClient.class);
    log.addAppender(appender);
    try {
      ChatClient.create(vertx, ClientOptions.of(url, SigningKey.random()), ChatStorage.inMemory())
          .incoming()
          .handler(_ -> {});

      assertThat(Wait.next(warnings)).contains(url + " does not look like a Parley node");
      assertThat(requests.tryAcquire(3, 30, TimeUnit.SECONDS)).isTrue();
      assertThat(warnings).isEmpty();
    } finally {
      log.detachAppender(appender);
    }
  }
}
