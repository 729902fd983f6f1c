package dev.parley.cli;

import dev.parley.cli.shell.StandardOutput;
import dev.parley.cli.shell.Terminal;
import java.io.BufferedReader;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/// Runs `parley` commands in this JVM, with prepared input and captured output.
public final class InProcessCli {

  /// What one command left behind.
  public record Result(int code, String out, String err) {
    public List<String> lines() {
      return out.lines().toList();
    }
  }

  private final Map<String, String> environment = new HashMap<>(Map.of("PARLEY_KEEP_KEY", "0"));
  private final Deque<String> secrets = new ArrayDeque<>();
  private String input = "";
  private boolean attended;

  public InProcessCli environment(String name, String value) {
    environment.put(name, value);
    return this;
  }

  public InProcessCli environment(Map<String, String> variables) {
    environment.putAll(variables);
    return this;
  }

  public InProcessCli typing(String... answers) {
    attended = true;
    secrets.addAll(List.of(answers));
    return this;
  }

  public InProcessCli input(String text) {
    input = text;
    return this;
  }

  /// Creates a key file that is quick to unlock, and returns its address.
  public static String newKey(Path file, Map<String, String> passphrase) {
    InProcessCli shell = new InProcessCli().environment(passphrase);
    return shell.run("key", "new", "--light", "--key", file.toString()).lines().getFirst();
  }

  public Result run(String... words) {
    return run(new BufferedReader(new StringReader(input)), new StringWriter(), words);
  }

  public Result run(BufferedReader in, StringWriter out, String... words) {
    StringWriter err = new StringWriter();
    int code = execute(in, new PrintWriter(out, true), err, words);
    return new Result(code, out.toString(), err.toString());
  }

  /// Runs a command that prints to a file.
  public Result runInto(File file, String... words) throws IOException {
    try (FileOutputStream out = new FileOutputStream(file)) {
      StringWriter err = new StringWriter();
      BufferedReader in = new BufferedReader(new StringReader(input));
      PrintWriter writer = StandardOutput.writer(out, StandardCharsets.UTF_8, _ -> {});
      int code = execute(in, writer, err, words);
      return new Result(code, "", err.toString());
    }
  }

  private int execute(BufferedReader in, PrintWriter out, StringWriter err, String... words) {
    Terminal terminal =
        new Terminal(in, attended ? _ -> secrets.pop().toCharArray() : null, environment);
    CommandLine line = RootCommand.commandLine(terminal, List.of(words));
    line.setOut(out);
    line.setErr(new PrintWriter(err, true));
    return line.execute(words);
  }
}
