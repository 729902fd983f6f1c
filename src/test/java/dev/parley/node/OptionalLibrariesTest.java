package dev.parley.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.CommandsSection;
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

/// Parley in a program that lacks some of its optional dependencies.
@Tag("slow")
class OptionalLibrariesTest {

  @TempDir private Path directory;

  /// Returns the reference of the commands.
  public static final class Commands implements Function<Path, Object> {

    @Override
    public String apply(Path unused) {
      return new CommandsSection().markdown();
    }
  }

  @Test
  void the_documentation_needs_no_library_of_the_command_line() throws Exception {
    assertThat(runWithout(Commands.class, "picocli", "jline")).asString().contains("parley --help");
  }

  /// Runs code with the class path of the tests, except for the jars whose names begin so.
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
