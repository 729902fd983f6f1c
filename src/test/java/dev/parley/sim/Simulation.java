package dev.parley.sim;

import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.integrity.Verifier;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.sync.RangeDigest;
import dev.parley.sim.Plan.Trait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// One network from one seed: it is used, it suffers, it is left in peace, and then all nodes have
/// to hold the same.
public final class Simulation {

  private static final long LOOK_MILLIS = 1_000;
  private static final long CHECK_MILLIS = 15_000;

  /// Within which a network in peace has to agree.
  private static final long PATIENCE_MILLIS = 600_000;

  private static final long STAYS_SO_MILLIS = 30_000;

  /// Of one node, in that time.
  private static final int MOST_SESSIONS_AT_REST = 12;

  private static final int MOST_BYTES_AT_REST = 50_000;

  /// Past retention, in its last day, and well within.
  private static final List<Long> AGES = List.of(31 * Hlc.DAY_MS, 30 * Hlc.DAY_MS, 20 * Hlc.DAY_MS);

  private static final long NIGHT = 3_660_000;
  private static final int OLD_RECORDS = 30;

  private final long seed;
  private final World world;
  private final SimUsers users;
  private final SimClients clients;
  private final SimUploads uploads;
  private final Faults faults;
  private final boolean isPrivate;
  private SimAdmins admins;
  private long convergence = -1;
  private long records;

  private Simulation(long seed, SimulationOptions options, Path directory) {
    this.seed = seed;
    world = new World(seed, options, directory);
    users = new SimUsers(world.random, world.authorship, world.plan.has(Trait.LARGE));
    clients = new SimClients(world, users);
    uploads = new SimUploads(world, users);
    faults = new Faults(world);
    isPrivate = options.isPrivate();
  }

  /// Runs one seed from beginning to end.
  public static SimulationResult run(long seed, SimulationOptions options) {
    Path directory;
    try {
      directory = Files.createTempDirectory(options.directory(), "parley-sim-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    try {
      return new Simulation(seed, options, directory).run();
    } finally {
      Disk.delete(directory);
    }
  }

  private SimulationResult run() {
    try {
      set();
      suffer();
      settle();
      compare();
    } catch (RuntimeException e) {
      world.chronicle.broken(said(e));
    }
    end();
    SimulationLog chronicle = world.chronicle;
    return new SimulationResult(
        seed,
        chronicle.hash(),
        records,
        world.time.now(),
        convergence,
        chronicle.faults(),
        chronicle.failure(),
        chronicle.isBroken() ? chronicle.last() : List.of());
  }

  private static String said(Throwable failure) {
    StringBuilder text = new StringBuilder();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      text.append(cause).append("; ");
      Stream.of(cause.getStackTrace())
          .filter(frame -> frame.getClassName().startsWith("dev.parley."))
          .limit(3)
          .forEach(frame -> text.append("at ").append(frame).append("; "));
    }
    return text.toString();
  }

  private void set() {
    Plan plan = world.plan;
    world.chronicle.event(plan.toString());
    for (int i = 0; i < plan.nodes(); i++) {
      world.machines.add(new SimMachine(world, i, plan.has(Trait.HOSTILE) && i == 1));
    }
    if (plan.has(Trait.OLD)) {
      AGES.forEach(age -> world.machines.getFirst().offline(age, this::use));
    }
    if (isPrivate) {
      found();
    }
    if (plan.has(Trait.SHELTERED)) {
      world.network.shelter(world.machines.get(plan.nodes() - 1).ip());
    }
    for (SimMachine machine : world.machines) {
      if (!isLate(machine)) {
        machine.boot();
      }
    }
    clients.start();
    uploads.start();
    faults.start();
  }

  /// Two of the users are strangers until they join.
  private void found() {
    world.roster = new SimRoster(world, users.first(4));
    for (SimMachine machine : world.machines) {
      machine.offline(0, store -> store.apply(world.roster.founding(), Source.REPLICA));
    }
    admins = new SimAdmins(world, world.roster, users);
    admins.start();
  }

  private boolean isLate(SimMachine machine) {
    return world.plan.has(Trait.LATE) && machine.index() == world.plan.nodes() - 1;
  }

  /// What happened on a machine before it met the others.
  private void use(InlineStore store) {
    SimMachine machine = world.machines.getFirst();
    for (int i = 0; i < OLD_RECORDS; i++) {
      store.apply(List.of(users.next(machine.name(), machine.clock(), store::heads)), Source.LOCAL);
    }
  }

  private void suffer() {
    long end = world.time.now() + world.plan.faultyMillis();
    long half = world.plan.faultyMillis() / 2;
    while (world.time.now() < end && !world.chronicle.isBroken()) {
      pass(Math.min(CHECK_MILLIS, end - world.time.now()));
      if (world.time.now() > half) {
        world.machines.stream()
            .filter(this::isLate)
            .filter(SimMachine::isOff)
            .forEach(SimMachine::boot);
      }
    }
  }

  private void pass(long millis) {
    long end = world.time.now() + millis;
    while (world.time.now() < end && !world.chronicle.isBroken()) {
      world.time.run(Math.min(LOOK_MILLIS, end - world.time.now()));
    }
    world.honestUp().forEach(this::checkBlame);
    SimMachine any = world.honestUp().isEmpty() ? null : world.oneOf(world.honestUp());
    // During a purge a store hides ops that its members still reflect.
    if (any != null && !any.store().isPurging()) {
      Memberships.check(any, world.chronicle);
    }
  }

  /// No honest node may hold anything against another.
  private void checkBlame(SimMachine machine) {
    for (SimMachine other : world.honest()) {
      if (other != machine && machine.peers().sync().score(other.address().peer()) < 0) {
        world.chronicle.broken(machine + " holds against " + other + " what it sent by sync");
      }
    }
    if (!world.plan.has(Trait.HOSTILE) && machine.peers().gossip().state().rejected() > 0) {
      world.chronicle.broken(machine + " rejects gossip, and nobody is hostile");
    }
    if (!world.plan.has(Trait.HOSTILE) && machine.transfer().state().wrongPieces() > 0) {
      world.chronicle.broken(machine + " refuses a piece, and nobody is hostile");
    }
  }

  private void settle() {
    clients.stop();
    uploads.stop();
    faults.stop();
    if (isPrivate) {
      admins.stop();
    }
    if (world.plan.has(Trait.HOUR)) {
      world.sleep(NIGHT);
    }
    if (world.plan.has(Trait.HOSTILE)) {
      // What the liar has stamped ahead, others take only when its time has come.
      pass(2 * Limits.MAX_HLC_DISTANCE_MS);
    }
    long start = world.time.now();
    while (!world.chronicle.isBroken() && convergence < 0) {
      pass(LOOK_MILLIS);
      if (allEqual()) {
        convergence = world.time.now() - start;
        world.chronicle.event("all nodes hold the same");
      } else if (world.time.now() - start > PATIENCE_MILLIS) {
        world.chronicle.broken("not all nodes hold the same: " + differences());
      }
    }
    if (!world.chronicle.isBroken()) {
      rest();
      awaitFiles();
    }
  }

  private void awaitFiles() {
    long start = world.time.now();
    while (!world.chronicle.isBroken() && uploads.firstMissing() != null) {
      if (world.time.now() - start > PATIENCE_MILLIS) {
        world.chronicle.broken(uploads.firstMissing());
      }
      pass(CHECK_MILLIS);
    }
  }

  private void rest() {
    long sessions = sessions();
    long bytes = bytes();
    pass(STAYS_SO_MILLIS);
    if (!allEqual()) {
      world.chronicle.broken("all nodes held the same, and then not: " + differences());
    }
    long more = sessions() - sessions;
    if (!world.plan.has(Trait.HOSTILE) && more > MOST_SESSIONS_AT_REST * world.plan.nodes()) {
      world.chronicle.broken(
          String.format(Locale.ROOT, "no rest: %d sync sessions of equal nodes", more));
    }
    long moved = bytes() - bytes;
    if (isPrivate
        && !world.plan.has(Trait.HOSTILE)
        && moved > MOST_BYTES_AT_REST * world.plan.nodes()) {
      world.chronicle.broken(
          String.format(Locale.ROOT, "no rest: sync moved %d bytes between equal nodes", moved));
    }
  }

  private long bytes() {
    return world.honest().stream()
        .mapToLong(machine -> machine.peers().sync().state().bytes())
        .sum();
  }

  private long sessions() {
    return world.honest().stream()
        .map(machine -> machine.peers().sync().state())
        .mapToLong(state -> state.sessions() + state.failures())
        .sum();
  }

  private boolean allEqual() {
    return world.honestUp().size() == world.honest().size()
        && world.honest().stream().noneMatch(machine -> machine.store().isPurging())
        && world.honest().stream().map(this::digests).distinct().count() == 1
        && world.honest().stream().noneMatch(this::holdsDisappeared)
        && (!isPrivate || admins.listed.areSettled());
  }

  private boolean holdsDisappeared(SimMachine machine) {
    return StoreSnapshot.records(machine.store(), Domain.MESSAGES, 0).stream()
        .anyMatch(record -> ((Message) record).directive().hasPassed(world.wallClock()));
  }

  private List<RangeDigest> digests(SimMachine machine) {
    return StoreSnapshot.digests(machine.store(), machine.records()::cutoffMs);
  }

  private String differences() {
    StringBuilder text = new StringBuilder();
    for (SimMachine machine : world.honest()) {
      text.append(machine).append(" with ").append(machine.host().connections().size());
      text.append(" connections holds");
      for (RangeDigest digest : digests(machine)) {
        text.append(' ').append(digest.count()).append('/');
        text.append(Integer.toHexString(digest.hash().hashCode()));
      }
      text.append("; ");
    }
    return text.toString();
  }

  private void compare() {
    if (world.chronicle.isBroken()) {
      return;
    }
    SimMachine first = world.honest().getFirst();
    ToLongFunction<Domain> cutoffs = first.records()::cutoffMs;
    for (Domain domain : Domain.values()) {
      long cutoff = cutoffs.applyAsLong(domain);
      List<Bytes> wanted = StoreSnapshot.export(first.store(), domain, cutoff);
      records += wanted.size();
      for (SimMachine machine : world.honest()) {
        if (!StoreSnapshot.export(machine.store(), domain, cutoff).equals(wanted)) {
          world.chronicle.broken(machine + " exports other bytes than " + first);
        }
      }
    }
    RosterOracle oracle = isPrivate ? new RosterOracle(first.store(), world.roster.id()) : null;
    Predicate<SignedRecord> purged = isPrivate ? oracle::mayLose : _ -> false;
    for (SimMachine machine : world.honest()) {
      Memberships.check(machine, world.chronicle);
      machine.ledger().check(machine.store(), machine.toString(), cutoffs, purged);
      machine.ledger().check(first.store(), first.toString(), cutoffs, purged);
      if (isPrivate) {
        oracle.check(machine, first, world.chronicle);
        admins.listed.check(machine);
      }
    }
  }

  /// Also what a store derives from its records has to be right on the disk.
  private void end() {
    for (SimMachine machine : new ArrayList<>(world.machines)) {
      if (!machine.isOff()) {
        machine.kill();
        if (!machine.isHostile() && !world.chronicle.isBroken()) {
          verify(machine);
        }
      }
    }
  }

  private void verify(SimMachine machine) {
    Verifier.verify(
        machine.storeOptions(),
        (SignedRecord record) -> world.authorship.isSigned(record),
        (place, problem) ->
            world.chronicle.broken(machine + " verifies not: " + place + " " + problem));
  }
}
