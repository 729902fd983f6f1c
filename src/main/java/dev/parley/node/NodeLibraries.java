package dev.parley.node;

import io.vertx.core.Future;
import java.util.List;
import java.util.stream.Stream;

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

  private static final Library ACME =
      new Library("org.shredzone.acme4j:acme4j-client", "org.shredzone.acme4j.Session");

  private NodeLibraries() {}

  /** Fails with the names of all libraries that are missing. */
  static Future<Void> check(ParleyOptions options) {
    Stream<Library> needed =
        Stream.concat(
            REQUIRED.stream(),
            options.http().https().usesAcme() ? Stream.of(ACME) : Stream.empty());
    List<String> missing =
        needed.filter(library -> !isPresent(library)).map(Library::artifact).toList();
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
