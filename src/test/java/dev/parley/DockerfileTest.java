package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The image is built from all files that the build reads. No Docker engine is needed.
@Tag("slow")
class DockerfileTest {

  private static final Pattern RESOURCE =
      Pattern.compile(
          "<resource>\\s*<directory>([^<]+)</directory>(?:<includes><include>([^<*]+)</include>)?");

  /// The image is built without tests.
  private static final Pattern SOURCE =
      Pattern.compile("\\b(src|conf)/(?!security|test/)[\\w./-]+");

  private static final Path MAKE_TREE = Path.of(".ci/make-tree");

  @Test
  void the_build_stage_has_every_resource_of_the_jar() throws IOException {
    List<Path> copied = copiedBeforeMaven();

    assertThat(resources())
        .contains(Path.of("conf/node.toml"))
        .allMatch(resource -> copied.stream().anyMatch(resource::startsWith));
  }

  @Test
  void the_copied_files_exist_and_are_not_ignored() throws IOException {
    List<String> ignore = Files.readAllLines(Path.of("conf/Dockerfile.dockerignore"));

    assertThat(copiedBeforeMaven())
        .allMatch(Files::exists)
        .allMatch(path -> ignore.contains("!" + path));
  }

  @Test
  void the_build_stage_has_every_file_that_the_build_names() throws IOException {
    List<Path> copied = copiedBeforeMaven();
    String build = Files.readString(Path.of("pom.xml")) + Files.readString(MAKE_TREE);

    assertThat(copied).contains(MAKE_TREE);
    assertThat(SOURCE.matcher(build).results().map(file -> Path.of(file.group())))
        .contains(Path.of("src/main/sh/parley"), Path.of("src/main/web"))
        .allMatch(file -> copied.stream().anyMatch(file::startsWith));
  }

  @Test
  void the_build_fails_without_a_resource_from_outside_src() throws IOException {
    String pom = Files.readString(Path.of("pom.xml"));
    assertThat(pom).contains("<requireFilesExist>");
    String required = pom.split("</?requireFilesExist>")[1];

    assertThat(resources())
        .filteredOn(resource -> !resource.startsWith("src"))
        .allMatch(resource -> required.contains("/" + resource + "</file>"));
  }

  private static List<Path> resources() throws IOException {
    return RESOURCE
        .matcher(Files.readString(Path.of("pom.xml")))
        .results()
        .map(DockerfileTest::path)
        .toList();
  }

  private static Path path(MatchResult resource) {
    String file = resource.group(2);
    return Path.of(resource.group(1), file == null ? "" : file).normalize();
  }

  /// The files and directories that Maven finds at the same path as in the source code.
  private static List<Path> copiedBeforeMaven() throws IOException {
    List<Path> copied = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of("conf/Dockerfile"))) {
      if (line.contains(" mvn ")) {
        break;
      }
      if (line.startsWith("COPY ") && !line.contains("--from=")) {
        List<String> words = List.of(line.split(" +"));
        String target = words.getLast();
        for (String source : words.subList(1, words.size() - 1)) {
          Path from = Path.of(source);
          Path to = Path.of(target, target.endsWith("/") ? from.getFileName().toString() : "");
          assertThat(to.normalize()).as(line).isEqualTo(from);
          copied.add(from);
        }
      }
    }
    return copied;
  }
}
