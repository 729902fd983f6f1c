package dev.parley.sim;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.sim.SimNetwork;
import dev.parley.libp2p.sim.VirtualTime;
import dev.parley.protocol.clock.Hlc;
import dev.parley.sim.Plan.Trait;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// What all parts of a simulation share.
final class World {

  private static final int DAY_MILLIS = 86_400_000;

  final Plan plan;
  final VirtualTime time;
  final SimNetwork network;
  final Random random;

  /// For what no crash of a machine ends: clients and faults.
  final Loop loop;

  final SimulationLog chronicle;
  final SignedRecords authorship = new SignedRecords();
  final Path directory;
  final List<SimMachine> machines = new ArrayList<>();

  /// Null unless the network is private.
  SimRoster roster;

  /// Added to all clocks, so that the simulated days begin at any time.
  private long wallOffset;

  World(long seed, SimulationOptions options, Path directory) {
    time = new VirtualTime(seed);
    random = time.random();
    plan = Plan.of(random, options);
    network = new SimNetwork(time, plan.network());
    loop = time.loop(() -> wallOffset);
    wallOffset = random.nextInt(DAY_MILLIS);
    // A whole hour begins in the middle of the faults, so messages disappear.
    long period = plan.has(Trait.MIDNIGHT) ? DAY_MILLIS : Hlc.HOUR_MS;
    wallOffset += period - wallClock() % period - plan.faultyMillis() / 2;
    chronicle = new SimulationLog(time, network.trace());
    this.directory = directory;
  }

  /// All machines sleep: their clocks go on, and nothing else does.
  void sleep(long millis) {
    wallOffset += millis;
    chronicle.event("all sleep for " + millis + " ms");
  }

  /// The right time.
  long wallClock() {
    return loop.wallClock();
  }

  long wallOffset() {
    return wallOffset;
  }

  List<SimMachine> honest() {
    return machines.stream().filter(machine -> !machine.isHostile()).toList();
  }

  List<SimMachine> honestUp() {
    return machines.stream().filter(machine -> machine.isUp() && !machine.isHostile()).toList();
  }

  <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
