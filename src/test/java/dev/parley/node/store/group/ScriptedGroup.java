package dev.parley.node.store.group;

import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.Terms;
import java.util.List;
import java.util.stream.Stream;

/// Signs the ops of one group for a store, each a millisecond after the last.
public final class ScriptedGroup {

  public final MemberOp create;
  public final Hash id;
  private final TestStore store;

  public ScriptedGroup(TestStore store, MemberOp create) {
    this.store = store;
    this.create = create;
    this.id = create.chat();
    replica(create.withHlc(Hlc.of(store.nowMs, 0)));
  }

  public MemberOp op(
      Address author, OpType type, Address target, Role role, Terms terms, List<Hash> prev) {
    Signed signed = RecordFactory.signed(author, ++store.nowMs).withHlc(Hlc.of(store.nowMs, 0));
    return MemberOp.of(
        id,
        target,
        type,
        role,
        create.kind(),
        Bytes.EMPTY,
        "",
        prev.stream().distinct().sorted().toList(),
        terms,
        signed);
  }

  /// An op that names the heads.
  public MemberOp add(Address author, Address target, Role role, Terms terms) {
    return op(author, OpType.ADD, target, role, terms, heads());
  }

  /// An op that names the heads and some more ops.
  public MemberOp remove(Address author, Address target, Role role, List<Hash> more) {
    return op(
        author,
        OpType.REMOVE,
        target,
        role,
        Terms.NONE,
        Stream.concat(heads().stream(), more.stream()).toList());
  }

  /// The op by which the link or node that `add` made lets somebody in.
  public MemberOp join(MemberOp add, Address newcomer, Role role, Terms terms) {
    return op(add.target(), OpType.ADD, newcomer, role, terms, List.of(add.key()));
  }

  public MemberOp join(MemberOp link, Address newcomer) {
    return join(link, newcomer, Role.MEMBER, Terms.NONE);
  }

  /// Sends a client's op, which must be stored.
  public MemberOp accepted(MemberOp op) {
    Outcome outcome = store.local(op);
    if (outcome.status() != Outcome.Status.STORED) {
      throw new AssertionError(outcome);
    }
    return op;
  }

  public Outcome undo(MemberOp op) {
    return store.apply(List.of(op), Source.UNDO).getFirst();
  }

  public MemberOp replica(MemberOp op) {
    store.replica(op);
    return op;
  }

  public List<Hash> heads() {
    return new GroupRows(store.database).row(id).heads();
  }

  public Role role(Address user) {
    return new GroupRows(store.database).role(id, user);
  }

  /// What clients get.
  List<MemberOp> listed() {
    return store.reads.answer(new Query.GroupOps(create.author(), id, 10_000, null)).ops();
  }

  List<Invitation> invitations(Address reader) {
    return page(reader, 100, null).invitations();
  }

  Invitation.Page page(Address reader, int limit, Address after) {
    return store.reads.answer(new Query.Invitations(reader, id, limit, after));
  }
}
