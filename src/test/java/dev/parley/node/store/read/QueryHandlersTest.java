package dev.parley.node.store.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Query;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.store.TestStore;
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
      assertThat(store.reads.handlers.types()).containsExactlyInAnyOrderElementsOf(others);
    }
  }

  private static Stream<Class<?>> recordsOf(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(QueryHandlersTest::recordsOf)
        : Stream.of(type);
  }
}
