package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.CommandsSection;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parley in a program that lacks some of its optional dependencies. */
@Tag("slow")
class OptionalLibrariesTest {

  @TempDir private Path directory;

  /** Starts a node in both ways, and returns why they failed. */
  public static final class Start implements Function<Path, Object> {

    @Override
    public List<String> apply(Path data) {
      Vertx vertx = Vertx.vertx();
      try {
        DeploymentOptions json =
            new DeploymentOptions().setConfig(JsonObject.of("data", data.toString()));
        return List.of(
            failure(Parley.create(vertx, ParleyOptions.at(data))),
            failure(vertx.deployVerticle(new ParleyVerticle(), json)));
      } finally {
        await(vertx.close());
      }
    }

    private static String failure(Future<?> start) {
      return await(start.map("started").otherwise(Throwable::getMessage));
    }
  }

  /** Starts a node that would ask an authority for a certificate, and returns why it failed. */
  public static final class StartWithDomain implements Function<Path, Object> {

    @Override
    public String apply(Path data) {
      Vertx vertx = Vertx.vertx();
      try {
        return Start.failure(Parley.create(vertx, ParleyOptions.at(data).withDomain("localhost")));
      } finally {
        await(vertx.close());
      }
    }
  }

  /** Returns the reference of the commands. */
  public static final class Commands implements Function<Path, Object> {

    @Override
    public String apply(Path unused) {
      return new CommandsSection().markdown();
    }
  }

  @Test
  void a_node_names_all_libraries_that_it_lacks() throws Exception {
    String message =
        "a node needs libraries that this program lacks; add these dependencies:"
            + " org.rocksdb:rocksdbjni, io.vertx:vertx-web,"
            + " io.micrometer:micrometer-registry-prometheus,"
            + " com.github.ben-manes.caffeine:caffeine";

    assertThat(runWithout(Start.class, "rocksdbjni", "vertx-web", "micrometer", "caffeine"))
        .isEqualTo(List.of(message, message));
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void a_node_with_a_domain_names_the_library_for_certificates() throws Exception {
    assertThat(runWithout(StartWithDomain.class, "acme4j"))
        .asString()
        .endsWith("dependencies: org.shredzone.acme4j:acme4j-client");
  }

  @Test
  void the_documentation_needs_no_library_of_the_command_line() throws Exception {
    assertThat(runWithout(Commands.class, "picocli", "jline")).asString().contains("parley --help");
  }

  /** Runs code with the class path of the tests, except for the jars whose names begin so. */
  @SuppressWarnings("unchecked")
  private Object runWithout(Class<? extends Function<Path, Object>> code, String... jars)
      throws Exception {
    List<URL> urls = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      Path path = Path.of(entry);
      if (Stream.of(jars).noneMatch(path.getFileName().toString()::startsWith)) {
        urls.add(path.toUri().toURL());
      }
    }
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      // Vert.x finds its services with this one.
      thread.setContextClassLoader(loader);
      Object copy = loader.loadClass(code.getName()).getConstructor().newInstance();
      return ((Function<Path, Object>) copy).apply(directory);
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
