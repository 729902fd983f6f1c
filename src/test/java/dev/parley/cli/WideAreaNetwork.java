package dev.parley.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Hosts in network namespaces, which {@code wide_area_router.py} connects. It needs root. */
final class WideAreaNetwork implements AutoCloseable {

  static final Duration LONGEST_ROUND_TRIP = Duration.ofMillis(150);

  /**
   * @param pid a process in the host's namespace
   */
  private record Host(String address, String pid) {}

  private final Writer commands;
  private final BufferedReader answers;
  private final List<Host> hosts = new ArrayList<>();

  WideAreaNetwork(int count) throws IOException {
    Process router =
        new ProcessBuilder(
                "python3", "src/test/python/wide_area_router.py", Integer.toString(count))
            .redirectError(Redirect.INHERIT)
            .start();
    commands = router.outputWriter(StandardCharsets.UTF_8);
    answers = router.inputReader(StandardCharsets.UTF_8);
    while (hosts.size() < count) {
      String[] words = nextAnswer().split(" ");
      hosts.add(new Host(words[0], words[1]));
    }
  }

  String address(int host) {
    return hosts.get(host).address();
  }

  /** Makes a command run on a host. */
  ProcessBuilder on(int host, ProcessBuilder command) {
    command.command().addAll(0, List.of("nsenter", "--net", "--target=" + hosts.get(host).pid()));
    return command;
  }

  /** Silently drops all packets between these hosts and the others. */
  void partition(List<Integer> some) throws IOException {
    ask("partition " + some.stream().map(String::valueOf).collect(joining(" ")));
  }

  void heal() throws IOException {
    partition(List.of());
  }

  /** Returns the bytes that hosts have sent to each other since the last call, with IP headers. */
  long takeTraffic() throws IOException {
    return Long.parseLong(ask("traffic"));
  }

  private String ask(String command) throws IOException {
    commands.write(command + "\n");
    commands.flush();
    return nextAnswer();
  }

  private String nextAnswer() throws IOException {
    String line = answers.readLine();
    assertThat(line).as("the router's answer").isNotNull();
    return line;
  }

  @Override
  public void close() throws IOException {
    commands.close();
  }
}
