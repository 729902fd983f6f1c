package dev.parley.cli.shell;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The input of a command: standard input, prompts for secrets, environment variables.
public final class Terminal {

  private static final int MAX_LINE = 64 * 1024;

  private final BufferedReader in;
  private final @Nullable Function<String, char[]> secrets;
  private final Map<String, String> environment;

  /// @param secrets prompts for a secret; null without a terminal
  public Terminal(
      BufferedReader in,
      @Nullable Function<String, char[]> secrets,
      Map<String, String> environment) {
    this.in = in;
    this.secrets = secrets;
    this.environment = environment;
  }

  public static Terminal system() {
    Console console = System.console();
    return new Terminal(
        new BufferedReader(new InputStreamReader(System.in, charset())),
        console == null ? null : prompt -> console.readPassword("%s", prompt),
        System.getenv());
  }

  /// The terminal's encoding; UTF-8 for pipes and files, whatever the locale.
  public static Charset charset() {
    Console console = System.console();
    return console == null ? StandardCharsets.UTF_8 : console.charset();
  }

  /// Whether both standard input and standard output are a terminal.
  public boolean isAttended() {
    return secrets != null;
  }

  Map<String, String> environment() {
    return environment;
  }

  public Optional<String> environment(String name) {
    return Optional.ofNullable(environment.get(name));
  }

  /// Reads a line of standard input, null at its end; throws if it is longer than 64 KiB.
  public @Nullable String readLine() {
    try {
      StringBuilder line = new StringBuilder();
      int c = in.read();
      if (c < 0) {
        return null;
      }
      while (c >= 0 && c != '\n') {
        if (line.length() == MAX_LINE) {
          throw new Failure("a line of standard input is longer than " + MAX_LINE + " characters");
        }
        line.append((char) c);
        c = in.read();
      }
      int end = line.length();
      return end > 0 && line.charAt(end - 1) == '\r' ? line.substring(0, end - 1) : line.toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Skips the rest of a line that was too long for [#readLine].
  void skipLine() {
    try {
      int c = in.read();
      while (c >= 0 && c != '\n') {
        c = in.read();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Reads the rest of standard input; throws if it is too long for a message.
  String readAll() {
    StringBuilder text = new StringBuilder();
    for (String line = readLine(); line != null; line = readLine()) {
      text.append(text.length() == 0 ? "" : "\n").append(line);
      if (text.length() > MAX_LINE) {
        throw new Failure("a message has at most 64 KiB of text");
      }
    }
    return text.toString();
  }

  /// Prompts for a secret; empty without a terminal.
  public Optional<char[]> secret(String prompt) {
    if (secrets == null) {
      return Optional.empty();
    }
    char[] answer = secrets.apply(prompt);
    return Optional.of(answer == null ? new char[0] : answer);
  }
}
