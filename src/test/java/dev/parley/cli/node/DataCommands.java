package dev.parley.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Runs the commands that take a data directory.
public final class DataCommands {

  private DataCommands() {}

  static Result run(String command, Path data, Object... more) {
    Stream<Object> words = Stream.concat(Stream.of(command, "--data", data), Stream.of(more));
    return new InProcessCli().run(words.map(Object::toString).toArray(String[]::new));
  }

  /// Returns the output of a command that must succeed.
  public static String succeeds(String command, Path data, Object... more) {
    Result result = run(command, data, more);
    assertThat(result.code()).as(result.err()).isZero();
    return result.out();
  }

  /// Imports these bytes from a file beside the directory.
  static Result importBytes(Path data, byte[] file, Object... more) throws IOException {
    Path from = Files.write(data.resolveSibling("input.jsonl"), file);
    return run("import", data, Stream.concat(Stream.of("--from", from), Stream.of(more)).toArray());
  }

  /// The number of records and the root of the Merkle tree, for each kind.
  public static JsonObject digests(Path data) {
    return new JsonObject(succeeds("stats", data, "--json")).getJsonObject("domains");
  }
}
