package dev.parley.node.config;

import dev.parley.node.site.Resources;
import java.time.Instant;
import java.util.List;

/// A version of Parley, with its release time.
public record Release(String version, Instant time) {

  /// This build. It is not read from the manifest, which may be that of an embedding application.
  public static final Release CURRENT = read();

  private static Release read() {
    List<String> lines = Resources.text("/version.txt").lines().toList();
    return new Release(lines.get(0), Instant.parse(lines.get(1)));
  }
}
