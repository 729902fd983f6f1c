package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Client for queries to the store. Confined to one Vert.x context.
public final class ReaderClient {

  /// A short timeout, so that an extension does not delay the statistics of the store.
  private static final DeliveryOptions SOON =
      new DeliveryOptions().setSendTimeout(400).setLocalOnly(true);

  private final Vertx vertx;
  private final DeliveryOptions timeout;
  private final String address;
  private final String warningsAddress;
  private final int maxInFlight;
  private int inFlight;

  /// @param maxInFlight how many queries may wait; above it, queries fail with [Refusal#OVERLOADED]
  public ReaderClient(Vertx vertx, Addresses addresses, int maxInFlight) {
    this.vertx = vertx;
    this.timeout = StoreTimeout.of(vertx);
    this.address = addresses.reader();
    this.warningsAddress = addresses.warnings();
    this.maxInFlight = maxInFlight;
  }

  /// Whether a key is a former user of the private network.
  public Future<Boolean> isFormerPerson(Address key) {
    return ask(new Query.IsFormerPerson(key));
  }

  /// The HLC timestamp of the newest message, 0 if there is none.
  public Future<Long> newestMessage() {
    return ask(new Query.NewestMessage());
  }

  public Future<@Nullable ListedGroup> listedGroup(Query.ListedGroupOf query) {
    return ask(query).map(page -> page.groups().isEmpty() ? null : page.groups().getFirst());
  }

  public Future<RosterSummary> roster() {
    return ask(new Query.CurrentRoster());
  }

  public Future<List<Hash>> rosterOps(RosterQuery query) {
    return ask(query).map(RosterQuery.Ops::ids);
  }

  /// Returns the roster status of each key, in the same order.
  public Future<List<RosterStatus>> rosterStatuses(List<Address> keys) {
    return ask(new Query.RosterStatusesOf(keys)).map(RosterStatus.Page::rosterStatuses);
  }

  /// How many bytes a user stores, in records of all kinds and from all nodes.
  public Future<Long> storedBy(Address user) {
    return ask(new Query.StoredBy(user));
  }

  /// Returns the time without unconfirmed jumps. Use it to decide anything that cannot be undone.
  public Future<Long> confirmedTimeMs() {
    return ask(new Query.ConfirmedTime());
  }

  public Future<@Nullable ChatKind> kindOf(Query.KindOf query) {
    return ask(query).map(OptionalReply.Kind::kind);
  }

  public Future<@Nullable Identity> identityOf(Query.IdentityOf query) {
    return ask(query).map(OptionalReply.Profile::identity);
  }

  public Future<@Nullable LiveFile> fileOf(Query.FileOf query) {
    return ask(query).map(OptionalReply.File::file);
  }

  public Future<@Nullable SignedRecord> record(Domain domain, Hash key) {
    return records(domain, List.of(key)).map(found -> found.isEmpty() ? null : found.getFirst());
  }

  /// All records with these keys that the store has. The caller limits their number.
  public Future<List<SignedRecord>> records(Domain domain, List<Hash> keys) {
    return ask(new SyncQuery.ByKey(domain, keys, Integer.MAX_VALUE))
        .map(
            found -> found.records().stream().map(one -> RecordCodec.decode(domain, one)).toList());
  }

  /// Returns those of a user's writes that are not yet visible in the store.
  public Future<List<Query.Write>> missingWrites(Address user, List<Query.Write> writes) {
    return ask(new Query.MissingWrites(user, writes)).map(Query.MissingWrites::writes);
  }

  /// Statistics of the store, with the warnings of this process.
  public Future<StoreStats> stats() {
    Future<List<Warning>> others =
        vertx
            .eventBus()
            .<Warning.OfProcess>request(warningsAddress, null, SOON)
            .map(answer -> answer.body().warnings())
            .otherwise(List.of());
    return ask(new Query.Stats()).compose(stats -> others.map(warnings -> stats.and(warnings)));
  }

  /// The condition of the store; fails if it does not respond.
  public Future<StoreCondition> condition() {
    return ask(new Query.Condition());
  }

  public Future<RecoveryState> recovery() {
    return ask(new Query.Recovery());
  }

  public <R> Future<R> ask(Query<R> query) {
    if (inFlight >= maxInFlight) {
      return Future.failedFuture(Refusal.OVERLOADED.toException("too many queries wait"));
    }
    inFlight++;
    return vertx
        .eventBus()
        .<R>request(address, query, timeout)
        .map(Message::body)
        .onComplete(_ -> inFlight--);
  }
}
