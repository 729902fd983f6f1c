package dev.parley.node;

import io.vertx.core.Future;
import java.util.List;

/**
 * The libraries that a node needs and a client does not. They are optional dependencies, so a
 * program that embeds a node has to name them itself.
 */
final class NodeLibraries {

  private record Library(String artifact, String className) {}

  private static final List<Library> REQUIRED =
      List.of(
          new Library("org.rocksdb:rocksdbjni", "org.rocksdb.RocksDB"),
          new Library("io.vertx:vertx-web", "io.vertx.ext.web.Router"),
          new Library(
              "io.micrometer:micrometer-registry-prometheus",
              "io.micrometer.prometheusmetrics.PrometheusConfig"),
          new Library(
              "com.github.ben-manes.caffeine:caffeine",
              "com.github.benmanes.caffeine.cache.Cache"));

  private NodeLibraries() {}

  /** Fails with the names of all libraries that are missing. */
  static Future<Void> check() {
    List<String> missing =
        REQUIRED.stream().filter(library -> !isPresent(library)).map(Library::artifact).toList();
    if (missing.isEmpty()) {
      return Future.succeededFuture();
    }
    return Future.failedFuture(
        new CannotStart(
            "a node needs libraries that this program lacks; add these dependencies: "
                + String.join(", ", missing)));
  }

  private static boolean isPresent(Library library) {
    try {
      Class.forName(library.className(), false, NodeLibraries.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }
}
