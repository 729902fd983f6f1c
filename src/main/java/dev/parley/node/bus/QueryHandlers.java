package dev.parley.node.bus;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Dispatches each query to the handler of its class. The compiler checks the type of each reply.
/// Thread-safe once all handlers are registered.
public final class QueryHandlers {

  private final Map<Class<?>, Function<Query<?>, ?>> handlers = new HashMap<>();

  public <R, Q extends Query<R>> void on(Class<Q> type, Function<Q, R> handler) {
    handlers.put(type, query -> handler.apply(type.cast(query)));
  }

  @SuppressWarnings("unchecked") // The signature of `on` guarantees the type.
  public <R> R answer(Query<R> query) {
    Function<Query<?>, ?> handler = handlers.get(query.getClass());
    if (handler == null) {
      throw new IllegalArgumentException("no handler for " + query.getClass().getName());
    }
    return (R) handler.apply(query);
  }

  /// The classes of the queries that have a handler.
  public Set<Class<?>> types() {
    return Set.copyOf(handlers.keySet());
  }
}
