package dev.parley.node.http;

import com.sun.management.OperatingSystemMXBean;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// Measures the CPU time of a signed send, without that of the senders, with requests signed in
/// advance. Arguments: `real` or `fake` store, sends a round.
public final class HttpLoad {

  /// What a round cost; the CPU times are those of one send.
  public record Cost(double perSecond, double serverMicros, double senderMicros) {}

  private static final int CONNECTIONS = 8;
  private static final int PIPELINED = 16;
  private static final int ROUNDS = 5;

  private HttpLoad() {}

  public static void main(String[] arguments) throws Exception {
    boolean real = arguments.length > 0 && arguments[0].equals("real");
    int sends = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 40_000;
    Path directory = Files.createTempDirectory("load");
    try (HttpTestNode node =
        real
            ? HttpTestNode.withStore(directory)
            : HttpTestNode.with(new FaultyStore(), HttpTestNode.options())) {
      for (int round = 0; round < ROUNDS; round++) {
        List<List<byte[]>> signed = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
          signed.add(signed(new HttpTestUser(node), sends / CONNECTIONS));
        }
        Cost cost = measure(node, signed);
        System.out.printf(
            Locale.ROOT,
            "%.0f sends/s, %.1f us of server CPU a send, %.1f us of the sender%n",
            cost.perSecond(),
            cost.serverMicros(),
            cost.senderMicros());
      }
    }
  }

  private static List<byte[]> signed(HttpTestUser user, int count) {
    Address peer = new HttpTestUser(user.node).address();
    return IntStream.range(0, count).mapToObj(i -> request(user, peer, i)).toList();
  }

  /// A signed send of 256 bytes; each number gives another text.
  public static byte[] request(HttpTestUser user, Address peer, int number) {
    String text = "x".repeat(246) + String.format(Locale.ROOT, "%010d", number);
    Message message =
        Message.dialog(peer, 0, text, Bytes.EMPTY, user.unsigned(user.ts + number % 20_000));
    return HttpProtocolTest.raw(user, "/dialogs/" + peer + "/messages", message, text, "")
        .getBytes(StandardCharsets.US_ASCII);
  }

  /// Sends each list on a connection of its own.
  public static Cost measure(HttpTestNode node, List<List<byte[]>> signed) {
    int sends = signed.stream().mapToInt(List::size).sum();
    OperatingSystemMXBean process =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    AtomicLong senderNanos = new AtomicLong();
    long cpu = process.getProcessCpuTime();
    long start = System.nanoTime();
    signed.stream()
        .map(requests ->
            CompletableFuture.runAsync(
                () -> senderNanos.addAndGet(send(node, requests)),
                sender -> new Thread(sender).start()))
        .toList()
        .forEach(CompletableFuture::join);
    double seconds = (System.nanoTime() - start) / 1e9;
    double server = process.getProcessCpuTime() - cpu - senderNanos.get();
    return new Cost(sends / seconds, server / 1e3 / sends, senderNanos.get() / 1e3 / sends);
  }

  private static long send(HttpTestNode node, List<byte[]> requests) {
    try (RawConnection connection = new RawConnection(node.port())) {
      for (int i = 0; i < requests.size(); i += PIPELINED) {
        int end = Math.min(requests.size(), i + PIPELINED);
        for (byte[] request : requests.subList(i, end)) {
          connection.write(request);
        }
        for (int answer = i; answer < end; answer++) {
          String got = connection.readAnswer();
          if (!got.startsWith("HTTP/1.1 202")) {
            throw new IllegalStateException(got);
          }
        }
      }
    }
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
