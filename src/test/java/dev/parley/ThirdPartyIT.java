package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The licences of what others wrote and the finished jar contains.
@Tag("slow")
class ThirdPartyIT {

  private static final Path JAR = Path.of(System.getProperty("parley.jar", "target/parley.jar"));

  /// One dependency: its licences, each in parentheses, then its name, coordinates and address.
  private static final Pattern DEPENDENCY =
      Pattern.compile("^ +((?:\\([^()]+\\) )+).*\\((\\S+:\\S+:\\S+) - .*\\)$", Pattern.MULTILINE);

  private static final Pattern FREE_TO_COMBINE =
      Pattern.compile("Apache|MIT|BSD|EPL|Eclipse|CC0|Bouncy Castle");

  private static final Pattern SHARED_NAMES =
      Pattern.compile("META-INF/[^/]*|META-INF/(maven|services|versions)/.*|module-info.class|.*/");

  @Test
  void every_packed_dependency_is_named_with_its_licence() throws IOException {
    Set<String> packed = files(JAR);
    List<String> named = dependencies().map(one -> one.group(2)).toList();

    List<Path> packedLibraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> entry.contains("repository") && entry.endsWith(".jar"))
            .map(Path::of)
            .filter(library -> files(library).stream().anyMatch(packed::contains))
            .toList();

    assertThat(packedLibraries).hasSizeGreaterThan(50);
    assertThat(packedLibraries)
        .allSatisfy(library -> {
          Path version = library.getParent();
          String end = ":" + version.getParent().getFileName() + ":" + version.getFileName();
          assertThat(named).anyMatch(name -> name.endsWith(end));
        });
  }

  @Test
  void no_dependency_is_available_under_the_gpl_only() throws IOException {
    assertThat(dependencies()).allMatch(one -> FREE_TO_COMBINE.matcher(one.group(1)).find());
  }

  @Test
  void the_web_client_comes_with_the_licences_of_its_packages() throws IOException {
    assertThat(text("dev/parley/web/client/licences.txt"))
        .contains("preact ", "@noble/curves ", "minisearch ", "Permission is hereby granted")
        .contains("mediabunny ", "https://mozilla.org/MPL/2.0/", "github.com/Vanilagy/mediabunny")
        .doesNotContain("GNU");
  }

  @Test
  void the_jar_contains_its_own_licence() throws IOException {
    assertThat(text("META-INF/LICENSE")).contains("Apache License", "Version 2.0, January 2004");
  }

  private static Stream<MatchResult> dependencies() throws IOException {
    return DEPENDENCY.matcher(text("META-INF/THIRD-PARTY.txt")).results();
  }

  private static String text(String file) throws IOException {
    try (JarFile jar = new JarFile(JAR.toFile());
        InputStream in = jar.getInputStream(jar.getEntry(file))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static Set<String> files(Path path) {
    try (JarFile jar = new JarFile(path.toFile())) {
      return jar.stream()
          .map(ZipEntry::getName)
          .filter(name -> !SHARED_NAMES.matcher(name).matches())
          .collect(Collectors.toSet());
    } catch (IOException e) {
      throw new IllegalStateException("cannot read " + path, e);
    }
  }
}
