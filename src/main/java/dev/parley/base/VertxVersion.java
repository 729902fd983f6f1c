package dev.parley.base;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Checks the version of Vert.x, which the application that embeds Parley chooses. It uses no class
/// of Vert.x, so that it works with every version.
public final class VertxVersion {

  private static final String RESOURCE = "META-INF/vertx/vertx-version.txt";
  private static final Pattern NUMBERS = Pattern.compile("(\\d+)\\.(\\d+)\\.(\\d+)");

  /// Why Parley rejects the Vert.x on the class path, or null. An accepted version may be untested.
  public static final @Nullable String PROBLEM = problemWith(read());

  private VertxVersion() {}

  /// An unknown version is accepted, since a repackaged application may have lost the resource.
  static @Nullable String problemWith(String version) {
    Matcher numbers = NUMBERS.matcher(version);
    if (!numbers.lookingAt()) {
      return null;
    }
    int major = Integer.parseInt(numbers.group(1));
    int minor = Integer.parseInt(numbers.group(2));
    int patch = Integer.parseInt(numbers.group(3));
    if (major == 5 && (minor > 0 || patch >= 7)) {
      return null;
    }
    return "Parley needs Vert.x 5.0.7 or a newer 5.x, but this application has "
        + version
        + ": change the version of its BOM. If you cannot, as in Quarkus, run the node as a process of its own, and use ParleyClient.blocking";
  }

  private static String read() {
    try (InputStream in = VertxVersion.class.getClassLoader().getResourceAsStream(RESOURCE)) {
      return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
