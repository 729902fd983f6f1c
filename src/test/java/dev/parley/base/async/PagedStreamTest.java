package dev.parley.base.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PagedStreamTest {

  private final List<Promise<List<String>>> requests = new ArrayList<>();
  private final List<Object> seen = new ArrayList<>();

  /// Its last page is the one with "z".
  private final ReadStream<String> stream =
      new PagedStream<List<String>, String>(
          null, _ -> request(), page -> page.contains("z") ? null : "more", page -> page);

  private Future<List<String>> request() {
    Promise<List<String>> page = Promise.promise();
    requests.add(page);
    return page.future();
  }

  @Test
  void pages_are_requested_only_on_demand() {
    stream.pause().handler(seen::add).endHandler(_ -> seen.add("end"));
    assertThat(requests).isEmpty();

    stream.fetch(1);
    requests.get(0).complete(List.of("a", "b"));
    assertThat(seen).containsExactly("a");
    assertThat(requests).hasSize(1);

    stream.resume();
    requests.get(1).complete(List.of());
    requests.get(2).complete(List.of("z"));
    stream.resume();
    assertThat(seen).containsExactly("a", "b", "z", "end");
  }

  @Test
  void removing_the_handler_stops_the_stream() {
    stream.handler(seen::add).handler(null);
    requests.getFirst().complete(List.of("a"));

    assertThat(seen).isEmpty();
    assertThat(requests).hasSize(1);
  }

  @Test
  void a_failed_page_reaches_an_exception_handler_that_is_set_later() {
    RuntimeException failure = new IllegalStateException();
    stream.handler(seen::add).endHandler(_ -> seen.add("end"));
    requests.getFirst().fail(failure);

    stream.exceptionHandler(seen::add);

    assertThat(seen).containsExactly(failure);
  }

  @Test
  void an_exception_of_the_handler_fails_the_stream() {
    RuntimeException failure = new IllegalStateException();
    stream
        .exceptionHandler(seen::add)
        .handler(_ -> {
          throw failure;
        });
    requests.getFirst().complete(List.of("a", "b"));

    assertThat(seen).containsExactly(failure);
  }

  @Test
  void negative_demand_is_rejected() {
    assertThatThrownBy(() -> stream.fetch(-1)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void synchronous_pages_do_not_overflow_the_stack() {
    ReadStream<Integer> numbers =
        new PagedStream<Integer, Integer>(
            "1",
            cursor -> Future.succeededFuture(Integer.valueOf(cursor)),
            page -> page == 20_000 ? null : String.valueOf(page + 1),
            List::of);

    assertThat(numbers.collect(Collectors.counting()).result()).isEqualTo(20_000);
  }
}
