package dev.parley.cli.bot;

import static dev.parley.Wait.await;

import dev.parley.cli.load.ProcessUsage;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.http.server.RateLimit;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.system.fixtures.Jar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/// How many messages a second `parley bot` sends and hears in an encrypted group, and its memory.
/// The argument is the number of messages.
final class GatewayBenchmark {

  private GatewayBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    int count = arguments.length == 0 ? 1_000 : Integer.parseInt(arguments[0]);
    Jar.useLauncher();
    Path directory = Files.createTempDirectory("gateway");
    try (PrivateNetworkUsers club =
        new PrivateNetworkUsers(directory.resolve("nodes"), GatewayBenchmark::withoutRateLimits)) {
      ChatClientImpl ada = club.person("Ada", Role.ADMIN);
      Hash group = await(ada.network().createListed(ChatKind.GROUP, "Alerts", true, false)).chat();
      String link = await(ada.links().forNetwork(LinkOptions.PERSON)).link().url();
      try (RunningBot bot =
          new RunningBot(directory.resolve("bot"), "--join", link, "--group", "Alerts")) {
        String hook = bot.hook("Alerts");
        measure(bot, "idle", 0, _ -> {});
        for (String round : List.of("cold", "warm")) {
          measure(
              bot, "send " + round, count, number -> RunningBot.request(hook, "Alert " + number));
          measure(
              bot,
              "hear " + round,
              count,
              number -> {
                await(ada.send(new Recipient.Group(group), "Text " + number));
                bot.nextUpdate();
              });
        }
      }
    }
    System.exit(0);
  }

  private static NodeOptions withoutRateLimits(NodeOptions options) {
    return options.withHttp(options.http().withRates(RateLimit.OFF, RateLimit.OFF));
  }

  /// One message follows the other, as in one chat.
  private static void measure(RunningBot bot, String what, int count, IntConsumer message) {
    Duration cpuBefore = bot.process.info().totalCpuDuration().orElseThrow();
    long start = System.nanoTime();
    IntStream.range(0, count).forEach(message);
    double seconds = (System.nanoTime() - start) / 1e9;
    Duration cpu = bot.process.info().totalCpuDuration().orElseThrow().minus(cpuBefore);
    System.out.printf(
        Locale.ROOT,
        "%-9s messages/s=%.0f cpu=%.1f ms each resident=%d MiB%n",
        what,
        count / seconds,
        cpu.toMillis() / (double) Math.max(1, count),
        new ProcessUsage(bot.process.pid()).residentKib().orElseThrow() >> 10);
  }
}
