package dev.parley.sim;

import dev.parley.node.bus.Outcome;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.AsyncResult;
import java.util.List;
import java.util.Locale;

/// The users' programs: each request goes to any node, and again if there was no answer.
final class SimClients {

  private static final int MOST_PAUSE_MILLIS = 1_500;
  private static final int MOST_RETRY_MILLIS = 12_000;
  private static final int BURST = 30;
  private static final int MOST_ASKED = 20;

  private final World world;
  private final SimUsers users;
  private boolean stopped;

  SimClients(World world, SimUsers users) {
    this.world = world;
    this.users = users;
  }

  void start() {
    world.loop.schedule(world.random.nextInt(MOST_PAUSE_MILLIS), this::act);
  }

  void stop() {
    stopped = true;
  }

  private void act() {
    if (stopped) {
      return;
    }
    List<SimMachine> up = world.honestUp();
    if (!up.isEmpty()) {
      SimMachine machine = world.oneOf(up);
      if (world.random.nextInt(25) == 0) {
        askTheMesh(machine, world.oneOf(up));
      }
      boolean burst = world.random.nextInt(40) == 0;
      for (int i = 0; i < (burst ? BURST : 1); i++) {
        long ts = timeFor(machine);
        send(
            machine,
            burst
                ? users.message(machine.name(), ts)
                : users.next(machine.name(), ts, machine.store()::heads),
            2);
      }
    }
    start();
  }

  /// For what another node has, as a node does that catches up.
  private void askTheMesh(SimMachine machine, SimMachine other) {
    Domain domain = Domain.of(world.random.nextInt(Domain.values().length));
    List<Hash> keys =
        StoreSnapshot.records(other.store(), domain, other.records().cutoffMs(domain)).stream()
            .filter(_ -> world.random.nextInt(4) == 0)
            .map(SignedRecord::key)
            .limit(MOST_ASKED)
            .toList();
    machine
        .peers()
        .gossip()
        .ask(domain, keys)
        .onSuccess(found ->
            world.chronicle.event(
                String.format(
                    Locale.ROOT,
                    "%s asked the mesh for %d of %s and got %d",
                    machine,
                    keys.size(),
                    domain.kind(),
                    found.outcomes().size())));
  }

  /// A client's clock is right, or as wrong as that of the machine on which it runs.
  private long timeFor(SimMachine machine) {
    // Nobody waits for weeks until a record's time has come.
    boolean shares = world.random.nextBoolean() && !machine.isWrongByWeeks();
    return shares ? machine.clock() : world.wallClock();
  }

  private void send(SimMachine machine, SignedRecord record, int retries) {
    boolean[] answered = {false};
    machine
        .request(record)
        .onComplete(answer -> {
          answered[0] = true;
          world.chronicle.event(told(machine, record, answer));
        });
    if (retries > 0) {
      // Some ask again although they were answered, as when the answer was lost.
      boolean impatient = world.random.nextInt(8) == 0;
      long after = 200 + world.random.nextInt(MOST_RETRY_MILLIS);
      world.loop.schedule(
          after,
          () -> {
            if (!stopped && (impatient || !answered[0])) {
              send(machine, record, retries - 1);
            }
          });
    }
  }

  private static String told(SimMachine machine, SignedRecord record, AsyncResult<Outcome> answer) {
    String what =
        String.format(
            Locale.ROOT,
            "%s %s at %s: ",
            record.domain().kind(),
            record.key().toHex().substring(0, 8),
            machine);
    if (answer.failed()) {
      return what + answer.cause().getMessage();
    }
    Outcome outcome = answer.result();
    return what
        + outcome.status()
        + (outcome.refusal() == null ? " " + outcome.hlc() : " " + outcome.refusal());
  }
}
