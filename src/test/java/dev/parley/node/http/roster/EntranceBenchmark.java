package dev.parley.node.http.roster;

import static dev.parley.node.http.roster.PrivateHttpNode.heads;
import static dev.parley.node.http.roster.PrivateHttpNode.op;
import static dev.parley.node.http.roster.PrivateHttpNode.signed;

import dev.parley.crypto.SigningKey;
import dev.parley.node.http.HttpLoad;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Terms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Compares the CPU time of a send at a private node with that at an open one. Both run in this
/// process and get the same load in alternating rounds. Arguments: members, rounds, sends a round.
final class EntranceBenchmark {

  private static final int CONNECTIONS = 4;

  private EntranceBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    int members = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 10_000;
    int rounds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 40;
    int sends = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 4_000;
    Path directory = Files.createTempDirectory("entrance");
    try (PrivateHttpNode network = new PrivateHttpNode(directory.resolve("private"));
        HttpTestNode open =
            HttpTestNode.withStore(
                directory.resolve("open"), HttpTestNode.options().withAccess(Access.OPEN))) {
      List<SigningKey> keys = Stream.generate(SigningKey::random).limit(members).toList();
      fill(network, keys);
      List<Double> ofOpen = new ArrayList<>();
      List<Double> ofPrivate = new ArrayList<>();
      // The first half warms up the code and the caches.
      for (int round = 0; round < 2 * rounds; round++) {
        if (round % 2 == 0) {
          ofOpen.add(measure(open, keys, round, sends));
          ofPrivate.add(measure(network.node, keys, round, sends));
        } else {
          ofPrivate.add(measure(network.node, keys, round, sends));
          ofOpen.add(measure(open, keys, round, sends));
        }
      }
      report(ofOpen.subList(rounds, 2 * rounds), ofPrivate.subList(rounds, 2 * rounds));
    } finally {
      try (Stream<Path> files = Files.walk(directory)) {
        files.sorted(Collections.reverseOrder()).forEach(file -> file.toFile().delete());
      }
    }
  }

  private static void fill(PrivateHttpNode network, List<SigningKey> keys) {
    List<Hash> prev = heads(network.admin, network.roster);
    List<SignedRecord> batch = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      MemberOp add =
          op(
              network.admin,
              network.roster,
              OpType.ADD,
              keys.get(i).address(),
              Role.MEMBER,
              Terms.NONE,
              prev);
      prev = List.of(add.key());
      batch.add(signed(network.admin, add));
      if (batch.size() == 100 || i == keys.size() - 1) {
        network.node.store(List.copyOf(batch));
        batch.clear();
      }
    }
  }

  /// The CPU time of one send in microseconds. All members take turns.
  private static double measure(HttpTestNode node, List<SigningKey> keys, int round, int sends) {
    List<List<byte[]>> signed =
        Stream.<List<byte[]>>generate(ArrayList::new).limit(CONNECTIONS).toList();
    for (int i = 0; i < sends; i++) {
      int number = round * sends + i;
      HttpTestUser user = new HttpTestUser(node, keys.get(number % keys.size()));
      Address peer = keys.get((number + 1) % keys.size()).address();
      signed.get(i % CONNECTIONS).add(HttpLoad.request(user, peer, number));
    }
    return HttpLoad.measure(node, signed).serverMicros();
  }

  private static void report(List<Double> ofOpen, List<Double> ofPrivate) {
    List<Double> more =
        IntStream.range(0, ofOpen.size())
            .mapToObj(i -> 100 * (ofPrivate.get(i) / ofOpen.get(i) - 1))
            .toList();
    System.out.printf(
        Locale.ROOT,
        "median CPU of a send: open %.1f us, private %.1f us%n",
        quantile(ofOpen, 0.5),
        quantile(ofPrivate, 0.5));
    System.out.printf(
        Locale.ROOT,
        "private against open, in pairs of rounds: median %+.1f %%, quartiles %+.1f %% and %+.1f %%%n",
        quantile(more, 0.5),
        quantile(more, 0.25),
        quantile(more, 0.75));
  }

  private static double quantile(List<Double> values, double share) {
    return values.stream().sorted().toList().get((int) (share * values.size()));
  }
}
