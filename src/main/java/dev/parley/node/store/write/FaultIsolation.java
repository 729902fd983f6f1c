package dev.parley.node.store.write;

import dev.parley.base.LogThrottle;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.records.SignedRecord;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Confines an exception in one record's rules to that record. A failure of the storage, which is a
/// [RocksDBException] or a [StoreException], propagates. Confined to the writer's thread.
final class FaultIsolation {

  private static final Logger LOG = LoggerFactory.getLogger(FaultIsolation.class);

  /// The rules of one record.
  interface Rules {
    Outcome apply() throws RocksDBException;
  }

  /// Runs the rules of a record, either in the shared batch or [alone][#alone].
  interface Runner {
    Outcome run(SignedRecord record, Rules rules) throws RocksDBException;
  }

  /// Applies the records of a commit through a runner, and appends their outcomes in order.
  interface Commit {
    void apply(Runner runner, List<Outcome> outcomes) throws RocksDBException;
  }

  private final RecordWrites writes;
  private final LogThrottle failureLog = LogThrottle.oncePerMinute();

  FaultIsolation(RecordWrites writes) {
    this.writes = writes;
  }

  /// Applies the records in one batch, or after an exception again one by one.
  List<Outcome> together(Commit commit) throws RocksDBException {
    List<Outcome> first = new ArrayList<>();
    try {
      commit.apply((_, rules) -> rules.apply(), first);
      return first;
    } catch (StoreException storageFailure) {
      throw storageFailure;
    } catch (RuntimeException bug) {
      writes.rollBack();
      List<Outcome> outcomes = retry(commit, first);
      // The exception may not have recurred.
      log("a batch of records", bug);
      return outcomes;
    }
  }

  private List<Outcome> retry(Commit commit, List<Outcome> first) throws RocksDBException {
    List<Outcome> outcomes = new ArrayList<>();
    commit.apply(this::alone, outcomes);
    for (int i = 0; i < first.size(); i++) {
      // A record that the first attempt has flushed is known now, but new to its sender.
      if (first.get(i).status() == Outcome.Status.STORED
          && outcomes.get(i).status() == Outcome.Status.KNOWN) {
        outcomes.set(i, first.get(i));
      }
    }
    return outcomes;
  }

  /// Applies a record in a batch of its own, and rejects it if its rules throw.
  Outcome alone(SignedRecord record, Rules rules) throws RocksDBException {
    writes.flush();
    try {
      return rules.apply();
    } catch (StoreException storageFailure) {
      throw storageFailure;
    } catch (RuntimeException bug) {
      writes.rollBack();
      log("record " + record.key(), bug);
      return Outcome.refused(record.key(), Refusal.INTERNAL);
    }
  }

  /// Logs at most once a minute, since sync offers a rejected record again and again.
  private void log(String subject, RuntimeException bug) {
    if (failureLog.tryAcquire()) {
      LOG.error("cannot apply {}", subject, bug);
    }
  }
}
