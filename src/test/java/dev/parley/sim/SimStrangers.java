package dev.parley.sim;

import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Keys that never join, and whose records a hostile node pushes into a private network.
final class SimStrangers {

  private static final int RECORDS = 40;

  private final World world;
  private final SimUsers keys;

  /// The newest op of each of their groups.
  private final Map<Hash, List<Hash>> heads = new HashMap<>();

  SimStrangers(World world) {
    this.world = world;
    this.keys = new SimUsers(world.random, world.authorship, false);
  }

  /// In any order, and not all of it: so some ops come before their create, or without one.
  void flood(SimMachine machine) {
    for (SignedRecord held : StoreSnapshot.records(machine.store(), Domain.MEMBERS, 0)) {
      MemberOp op = (MemberOp) held;
      if (world.random.nextInt(20) == 0) {
        keys.know(op);
        heads.put(op.chat(), List.of(op.key()));
      }
    }
    Function<Hash, List<Hash>> prev = chat -> heads.getOrDefault(chat, List.of());
    List<SignedRecord> records = new ArrayList<>();
    for (int i = 0; i < RECORDS; i++) {
      SignedRecord record = keys.next(machine.name(), world.wallClock(), prev);
      if (record instanceof MemberOp op) {
        heads.put(op.chat(), List.of(op.key()));
      }
      records.add(SimRoster.stamped(record));
    }
    Collections.shuffle(records, world.random);
    machine.records().submit(records.subList(0, RECORDS * 3 / 4));
    world.chronicle.fault("flood", "strangers flood " + machine);
  }
}
