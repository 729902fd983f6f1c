package dev.parley.node.site;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Reads files of the jar. Paths are those below `src/main/resources`.
public final class Resources {

  /// The build puts Parley's own files here, apart from those of a program that embeds a node.
  private static final String OWN = "/dev/parley";

  private Resources() {}

  /// Reads a resource, and throws if it is missing from the jar.
  public static byte[] bytes(String path) {
    return find(path).orElseThrow(() -> new IllegalStateException("this jar lacks " + OWN + path));
  }

  public static String text(String path) {
    return new String(bytes(path), StandardCharsets.UTF_8);
  }

  static Optional<byte[]> find(String path) {
    try (InputStream in = Resources.class.getResourceAsStream(OWN + path)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
