package dev.parley.node.replication.roster;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.RosterQuery;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;

/// The store of this node. Futures complete on the loop of the caller.
public interface RosterStore {

  <T> Future<T> query(Query<T> query);

  /// Stores a record that this node has signed, as a client's.
  Future<Outcome> publish(SignedRecord record);

  /// The store's verticles on the event bus.
  static RosterStore onBus(Vertx vertx, Addresses addresses) {
    return new RosterStore() {
      @Override
      public <T> Future<T> query(Query<T> query) {
        return vertx.eventBus().<T>request(addresses.reader(), query).map(answer -> answer.body());
      }

      @Override
      public Future<Outcome> publish(SignedRecord record) {
        Submission submission = new Submission(List.of(record), Submission.Source.LOCAL, false);
        return vertx
            .eventBus()
            .<Outcomes>request(addresses.writer(), submission)
            .map(answer -> answer.body().outcomes().getFirst());
      }
    };
  }

  default Future<List<RosterStatus>> rosterStatuses(List<Address> keys) {
    return query(new Query.RosterStatusesOf(keys)).map(RosterStatus.Page::rosterStatuses);
  }

  default Future<List<Hash>> ops(RosterQuery query) {
    return query(query).map(RosterQuery.Ops::ids);
  }

  /// The encoded records with these keys, in their order, as many as exist and fit.
  default Future<List<byte[]>> records(Domain domain, List<Hash> keys, int maxBytes) {
    return query(new SyncQuery.ByKey(domain, keys, maxBytes)).map(SyncResponse.Records::records);
  }
}
