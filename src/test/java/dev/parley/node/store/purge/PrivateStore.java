package dev.parley.node.store.purge;

import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.integrity.Verifier;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The store of a private node, with a root key, the admin Ada and the members Ben and Cleo.
final class PrivateStore implements AutoCloseable {

  static final Address ROOT = user(100);
  static final Address ADA = user(101);
  static final Address BEN = user(102);
  static final Address CLEO = user(103);
  static final Address STRANGER = user(104);
  static final Hash ID = RecordFactory.group(ROOT, 0, ChatKind.NETWORK);

  final StoreOptions options;
  final Path undo;
  final MemberOp adaAdded;
  InlineStore store;
  long nowMs = RecordFactory.NOW;
  long spareBytes = Long.MAX_VALUE;
  Predicate<SignedRecord> signatures = _ -> true;

  PrivateStore(Path directory) {
    options = StoreOptions.at(directory.resolve("db")).withNetwork(ID);
    undo = directory.resolve("purged");
    open();
    receive(RecordFactory.create(ROOT, 0, ChatKind.NETWORK, "Club", tick()));
    adaAdded = receive(op(ROOT, OpType.ADD, ADA, Role.ADMIN, Terms.NONE));
    add(BEN);
    add(CLEO);
  }

  Store openStore(StoreOptions with) {
    Store opened = Store.open(with, () -> Instant.ofEpochMilli(nowMs));
    UndoFiles files = new UndoFiles(undo, () -> nowMs, () -> spareBytes);
    opened.keepPurged(files, record -> signatures.test(record));
    return opened;
  }

  void open() {
    store = openStore(options).inline();
  }

  void crash() {
    store.kill();
    open();
  }

  long tick() {
    return ++nowMs;
  }

  /// An op of the roster that is after all others.
  MemberOp op(Address author, OpType type, Address target, Role role, Terms terms) {
    return op(author, type, target, role, terms, store.heads(ID));
  }

  MemberOp op(
      Address author, OpType type, Address target, Role role, Terms terms, List<Hash> prev) {
    return MemberOp.of(
        ID,
        target,
        type,
        role,
        ChatKind.NETWORK,
        Bytes.EMPTY,
        "",
        prev,
        terms,
        RecordFactory.signed(author, tick()));
  }

  void add(Address member) {
    receive(op(ROOT, OpType.ADD, member, Role.MEMBER, Terms.NONE));
  }

  MemberOp purgeOp(Terms terms) {
    return op(ADA, OpType.PURGE, ADA, Role.MEMBER, terms);
  }

  /// Ada purges, and the store does all that follows from it.
  void purge(Terms terms) {
    receive(purgeOp(terms));
    finish();
  }

  /// The root key removes Ada, and makes all her ops void.
  void undoAda() {
    receive(op(ROOT, OpType.REMOVE, ADA, Role.MEMBER, Terms.NONE, List.of(adaAdded.key())));
  }

  void finish() {
    while (store.isPurging()) {
      store.purgeStep();
    }
  }

  /// A record from a peer, which must be stored.
  <R extends SignedRecord> R receive(R record) {
    assertThat(offer(record).status()).isEqualTo(Outcome.Status.STORED);
    return record;
  }

  Outcome offer(SignedRecord record) {
    return store.apply(List.of(stamped(record)), Source.REPLICA).outcomes().getFirst();
  }

  static SignedRecord stamped(SignedRecord record) {
    return record.withHlc(Hlc.of(record.signed().originTs(), 0));
  }

  /// Those of the records that the store serves to peers.
  List<SignedRecord> served(SignedRecord... records) {
    return Stream.of(records)
        .filter(record -> {
          SyncQuery.ByKey query = new SyncQuery.ByKey(record.domain(), List.of(record.key()), 1);
          return !store.answer(query).records().isEmpty();
        })
        .toList();
  }

  long bytesOf(Address author) {
    return store.answer(new Query.StoredBy(author));
  }

  List<Path> undoFiles() {
    String[] names = undo.toFile().list();
    return names == null ? List.of() : Stream.of(names).sorted().map(undo::resolve).toList();
  }

  /// Closes the store, which must be consistent.
  @Override
  public void close() {
    if (store != null) {
      store.close();
      store = null;
    }
    List<String> problems = new ArrayList<>();
    Verifier.verify(options, _ -> true, (place, what) -> problems.add(place + " " + what));
    assertThat(problems).isEmpty();
  }
}
