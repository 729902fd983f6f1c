package dev.parley.cli;

import dev.parley.node.bus.SyncQuery;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** All that a node that was stopped holds, byte for byte. */
final class Exports {

  private Exports() {}

  /** The hash of all records of a data directory in order, behind their number. */
  static String of(Path data) {
    Blake3.Hasher hasher = new Blake3.Hasher();
    List<byte[]> records = records(data);
    records.forEach(hasher::update);
    return records.size() + " " + Bytes.of(hasher.digest());
  }

  /** All records, by domain, stamp and key. */
  static List<byte[]> records(Path data) {
    List<byte[]> records = new ArrayList<>();
    StoreOptions options = StoreOptions.at(NodeOptions.database(data));
    try (InlineStore store = Store.open(options, InstantSource.system()).inline()) {
      for (Domain domain : Domain.values()) {
        SyncQuery.Scan all = new SyncQuery.Scan(domain, Range.ALL, Integer.MAX_VALUE);
        records.addAll(store.answer(all).records());
      }
    }
    return records;
  }
}
