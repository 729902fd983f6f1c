package dev.parley.cli.node;

import dev.parley.node.turn.TurnUrl;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// The output of one run of coturn's test client. Its exit code does not say what has failed, and
/// is 0 even if all packets were lost.
record TurnProbe(String output) {

  static final String PROGRAM = "turnutils_uclient";

  static final Pattern ALLOCATED =
      Pattern.compile("Received relay addr: \\[?([0-9a-f.:]+)]?:\\d+\\s");
  static final Pattern UNAUTHORIZED = Pattern.compile("Cannot complete Allocation");
  static final Pattern REFUSED = Pattern.compile("error 4(03|4\\d)");
  static final Pattern PEER_ACCEPTED = Pattern.compile("success: 0x");
  static final Pattern SENT = Pattern.compile("tot_send_msgs=[2-9]");
  static final Pattern RECEIVED = Pattern.compile("tot_recv_msgs=[1-9]");

  private static final int TIMEOUT_SECONDS = 15;
  private static final int MAX_OUTPUT_BYTES = 64 * 1024;

  /// Runs the client until it prints `goal`, exits or times out.
  static CompletableFuture<TurnProbe> start(TurnUrl url, Pattern goal, List<String> options)
      throws IOException {
    List<String> command =
        new ArrayList<>(List.of(PROGRAM, "-v", "-c", "-n", "3", "-p", String.valueOf(url.port())));
    if (url.isTcp()) {
      command.add("-t");
    }
    if (url.scheme().equals("turns")) {
      command.add("-S");
    }
    command.addAll(options);
    command.add(url.host());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    // Unlike the process, its handle leaves the output open for the reader.
    CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .execute(process.toHandle()::destroyForcibly);
    return CompletableFuture.supplyAsync(
        () -> read(process, goal), task -> new Thread(task, PROGRAM).start());
  }

  private static TurnProbe read(Process process, Pattern goal) {
    StringBuilder output = new StringBuilder();
    byte[] chunk = new byte[4096];
    try (InputStream printed = process.getInputStream()) {
      while (output.length() < MAX_OUTPUT_BYTES && !goal.matcher(output).find()) {
        int length = printed.read(chunk);
        if (length < 0) {
          break;
        }
        output.append(new String(chunk, 0, length, StandardCharsets.US_ASCII));
      }
      return new TurnProbe(output.toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      process.destroyForcibly();
    }
  }

  boolean has(Pattern line) {
    return line.matcher(output).find();
  }

  /// Returns the IP address of the allocation, which must have succeeded.
  String relayAddress() {
    return ALLOCATED.matcher(output).results().findFirst().orElseThrow().group(1);
  }
}
