package dev.parley.node.store.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.BusCodec;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.store.TestStore;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueryHandlersTest {

  @Test
  void every_query_has_a_handler(@TempDir Path directory) {
    List<Class<?>> ofSync = recordsOf(SyncQuery.class).toList();
    List<Class<?>> others = recordsOf(Query.class).filter(type -> !ofSync.contains(type)).toList();

    try (TestStore store = new TestStore(directory)) {
      assertThat(store.sync.handlers.types()).containsExactlyInAnyOrderElementsOf(ofSync);
      assertThat(store.reads.handlers.types())
          .as("the handlers in StoreReads")
          .containsExactlyInAnyOrderElementsOf(others);
    }
  }

  @Test
  void every_reply_type_of_the_project_has_a_codec() {
    List<Class<?>> replies =
        recordsOf(Query.class)
            .flatMap(QueryHandlersTest::replyTypesOf)
            .filter(type -> type.getName().startsWith("dev.parley."))
            .toList();
    List<Class<?>> withCodec =
        BusCodec.MESSAGES.stream().flatMap(QueryHandlersTest::recordsOf).toList();

    assertThat(replies).isNotEmpty();
    assertThat(replies.stream().flatMap(QueryHandlersTest::recordsOf))
        .as("the types in BusCodec.MESSAGES")
        .isSubsetOf(withCodec);
  }

  /// Returns the type argument of a query, without its own arguments.
  private static Stream<Class<?>> replyTypesOf(Type type) {
    if (type instanceof ParameterizedType query && query.getRawType() == Query.class) {
      Type reply = query.getActualTypeArguments()[0];
      Type raw = reply instanceof ParameterizedType generic ? generic.getRawType() : reply;
      return raw instanceof Class<?> known ? Stream.of(known) : Stream.empty();
    }
    return type instanceof Class<?> plain
        ? Stream.of(plain.getGenericInterfaces()).flatMap(QueryHandlersTest::replyTypesOf)
        : Stream.empty();
  }

  private static Stream<Class<?>> recordsOf(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(QueryHandlersTest::recordsOf)
        : Stream.of(type);
  }
}
