package dev.parley.sim;

import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The roster of a private network: its founding, and how its ops are signed and sent.
final class SimRoster {

  /// A key with a role, and the op that gave it that role.
  record Holder(SimUser user, Hash add) {}

  /// An op before it is signed.
  ///
  /// @param group null for an op of the roster
  record Draft(SimUser author, OpType type, Address target, Role role, Terms terms, Hash group) {

    static Draft add(SimUser author, Address target, Role role) {
      return new Draft(author, OpType.ADD, target, role, Terms.NONE, null);
    }

    static Draft remove(SimUser author, Address target, Role role) {
      return new Draft(author, OpType.REMOVE, target, role, Terms.NONE, null);
    }

    static Draft purge(SimUser author, Terms terms) {
      return new Draft(author, OpType.PURGE, author.address(), Role.MEMBER, terms, null);
    }

    Draft with(Terms value) {
      return new Draft(author, type, target, role, value, group);
    }

    Draft in(Hash chat) {
      return new Draft(author, type, target, role, terms, chat);
    }
  }

  final SimUser root;
  final Holder senior;

  private final World world;
  private final NodeId firstNode;
  private final List<MemberOp> founding = new ArrayList<>();
  private int keys;

  /// Founds the network with all machines, one admin, and these members.
  SimRoster(World world, List<SimUser> members) {
    this.world = world;
    root = newKey();
    firstNode = world.machines.getFirst().name();
    Bytes nonce = Bytes.of(new byte[Limits.NONCE_BYTES]);
    founding.add(
        world.authorship.note(
            root.sign(
                firstNode,
                world.wallClock(),
                by -> MemberOp.create(ChatKind.NETWORK, nonce, "club", by))));
    SimUser admin = newKey();
    senior = new Holder(admin, found(admin.address(), Role.ADMIN));
    world.machines.forEach(machine -> found(Signatures.addressOf(machine.name()), Role.NODE));
    members.forEach(member -> found(member.address(), Role.MEMBER));
  }

  private Hash found(Address target, Role role) {
    List<Hash> prev = List.of(founding.getLast().key());
    MemberOp add = sign(Draft.add(root, target, role), prev, firstNode, world.wallClock());
    founding.add(add);
    return add.key();
  }

  Hash id() {
    return founding.getFirst().chat();
  }

  /// The ops that each node has from the start.
  List<SignedRecord> founding() {
    return founding.stream().map(SimRoster::stamped).toList();
  }

  SimUser newKey() {
    return SimUser.of(keys++, world.random);
  }

  MemberOp sign(Draft op, Collection<Hash> prev, NodeId node, long ts) {
    List<Hash> named = prev.stream().distinct().limit(Limits.PREV_OPS).sorted().toList();
    return world.authorship.note(
        op.author()
            .sign(
                node,
                ts,
                by ->
                    MemberOp.of(
                        chatOf(op),
                        op.target(),
                        op.type(),
                        op.role(),
                        op.group() == null ? ChatKind.NETWORK : ChatKind.GROUP,
                        Bytes.EMPTY,
                        "",
                        named,
                        op.terms(),
                        by)));
  }

  private Hash chatOf(Draft op) {
    return op.group() == null ? id() : op.group();
  }

  /// Sends an op that is after all that the node has, as an honest admin's client does.
  void sendAfterAll(SimMachine machine, Draft op, Consumer<MemberOp> stored) {
    List<Hash> heads = machine.store().heads(chatOf(op));
    if (heads.isEmpty()) {
      return; // The node lacks the group.
    }
    send(machine, op, heads, Source.LOCAL, stored)
        .onSuccess(outcome -> {
          if (!outcome.unseen().isEmpty()) {
            List<Hash> prev = Stream.concat(heads.stream(), outcome.unseen().stream()).toList();
            send(machine, op, prev, Source.LOCAL, stored);
          }
        });
  }

  Future<Outcome> send(
      SimMachine machine, Draft draft, List<Hash> prev, Source source, Consumer<MemberOp> stored) {
    MemberOp op = sign(draft, prev, machine.name(), machine.clock());
    return machine
        .request(op, source)
        .onSuccess(outcome -> {
          world.chronicle.event(
              String.format(
                  Locale.ROOT,
                  "%s: %s %s %s at %s: %s %s",
                  draft.group() == null ? "roster" : "group",
                  op.key().toHex().substring(0, 8),
                  op.type(),
                  op.role(),
                  machine,
                  outcome.status(),
                  outcome.refusal()));
          if (outcome.status() == Outcome.Status.STORED) {
            stored.accept(op);
          }
        });
  }

  /// Signs an op that no honest node would accept from a client, and pushes it as a peer does.
  MemberOp push(SimMachine machine, Draft draft, List<Hash> prev) {
    MemberOp op = sign(draft, prev, machine.name(), world.wallClock());
    machine.records().submit(List.of(stamped(op)));
    count("late op", op);
    return op;
  }

  void count(String kind, MemberOp op) {
    world.chronicle.fault(kind, kind + ": " + op.key().toHex().substring(0, 8));
  }

  /// The record with the stamp that its node would have given it at once.
  static SignedRecord stamped(SignedRecord record) {
    return record.withHlc(Hlc.of(record.signed().originTs(), 0));
  }
}
