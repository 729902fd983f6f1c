package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Programs;
import dev.parley.Wait;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A process with somebody who types and reads. */
public final class JarTalker implements AutoCloseable {

  private static final Pattern LISTENING = Pattern.compile("-- Listening on .*:(\\d+)\\s*");

  private final Process process;
  private final Path out;
  private final Path err;
  private final PrintStream keyboard;

  JarTalker(ProcessBuilder builder, Path directory) throws IOException {
    out = Files.createTempFile(directory, "talker", ".out");
    err = Files.createTempFile(directory, "talker", ".err");
    builder.redirectOutput(out.toFile()).redirectError(err.toFile());
    process = Programs.interruptible(builder).start();
    keyboard = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
  }

  public static JarTalker start(Path directory, Map<String, String> environment, String... words)
      throws IOException {
    return new JarTalker(Jar.process(directory, environment, words), directory);
  }

  void type(String line) {
    press(line + "\n");
  }

  void press(String keys) {
    keyboard.print(keys);
    keyboard.flush();
  }

  void endInput() {
    keyboard.close();
  }

  String output() {
    return read(out);
  }

  String errors() {
    return read(err);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  public List<String> lines() {
    return output().lines().toList();
  }

  public void sees(String part) {
    await().untilAsserted(() -> assertThat(output()).as(errors()).contains(part));
  }

  int port() {
    sees("-- Listening on ");
    Matcher matcher = LISTENING.matcher(lines().get(0));
    assertThat(matcher.find()).isTrue();
    return Integer.parseInt(matcher.group(1));
  }

  public void signal(String name) throws IOException, InterruptedException {
    Programs.signal(process, name);
  }

  public int exitCode() throws InterruptedException {
    assertThat(process.waitFor(Wait.LIMIT.toSeconds(), TimeUnit.SECONDS)).as(output()).isTrue();
    return process.exitValue();
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
