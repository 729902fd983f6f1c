package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Receipt;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.files.FileCheck;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.DatabaseDirectory;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.RocksIterator;

/**
 * The log of what a node has acknowledged, kept outside of the node. It says what a data directory
 * must hold, and what it must not. Any thread may add to it.
 */
final class Ledger {

  static final int MESSAGE_DAYS = 4;
  static final int FILE_DAYS = 2;

  /** The index that stands for the list of a file. */
  static final int LIST = -1;

  /** A record, with the times when it was signed and when it was acknowledged. */
  private record Entry(Domain domain, long signedMs, long answeredMs) {}

  /** A file: the key of its record, and when each piece was acknowledged. */
  private record Upload(Hash record, Map<Integer, Long> answeredMs) {}

  private final InstantSource clock;
  private final Map<Hash, Entry> records = new ConcurrentHashMap<>();
  private final Map<FileRef, Upload> uploads = new ConcurrentHashMap<>();

  /** Records that a purge was sent for. It may have arrived even if no answer came. */
  private final Set<Hash> mayBePurged = ConcurrentHashMap.newKeySet();

  private final Set<Hash> purged = ConcurrentHashMap.newKeySet();
  private final Set<FileRef> mayBeWithdrawn = ConcurrentHashMap.newKeySet();
  private final Set<FileRef> withdrawn = ConcurrentHashMap.newKeySet();

  Ledger(InstantSource clock) {
    this.clock = clock;
  }

  void stored(Domain domain, Receipt receipt) {
    records.put(receipt.key(), new Entry(domain, receipt.ts(), clock.millis()));
  }

  void announced(FileRef file, Receipt receipt) {
    stored(Domain.FILES, receipt);
    uploads.put(file, new Upload(receipt.key(), new ConcurrentHashMap<>()));
  }

  void uploaded(FileRef file, int index) {
    uploads.get(file).answeredMs().put(index, clock.millis());
  }

  void purging(Collection<Hash> keys) {
    mayBePurged.addAll(keys);
  }

  void purged(Collection<Hash> keys) {
    purged.addAll(keys);
  }

  void withdrawing(FileRef file) {
    mayBeWithdrawn.add(file);
  }

  void withdrawn(FileRef file) {
    withdrawn.add(file);
  }

  /** The records whose purge was acknowledged. */
  Set<Hash> purged() {
    return Set.copyOf(purged);
  }

  long count(Domain domain) {
    return records.values().stream().filter(entry -> entry.domain() == domain).count();
  }

  long pieces() {
    return uploads.values().stream()
        .flatMap(upload -> upload.answeredMs().keySet().stream())
        .filter(index -> index != LIST)
        .count();
  }

  /** Whether the record was acknowledged, and nothing allows the node to delete it. */
  boolean mustKeep(Hash key) {
    Entry entry = records.get(key);
    return entry != null
        && !isExpired(entry.domain(), entry.signedMs())
        && !mayBePurged.contains(key);
  }

  /** Whether the record was acknowledged, and nothing but its age lets the node delete it. */
  boolean hasOnlyExpired(Hash key) {
    return records.containsKey(key) && !mustKeep(key) && !mayBePurged.contains(key);
  }

  /** The acknowledged pieces of a file that the node must have. */
  List<Integer> piecesToKeep(FileRef file) {
    Upload upload = uploads.get(file);
    return mustKeep(upload.record()) && !mayBeWithdrawn.contains(file)
        ? List.copyOf(upload.answeredMs().keySet())
        : List.of();
  }

  /** Whether the file has expired, or its purge or withdrawal was acknowledged. */
  boolean isDead(FileRef file) {
    Upload upload = uploads.get(file);
    return upload != null
        && (withdrawn.contains(file)
            || purged.contains(upload.record())
            || isExpired(Domain.FILES, records.get(upload.record()).signedMs()));
  }

  private boolean isExpired(Domain domain, long ms) {
    int days = domain == Domain.FILES ? FILE_DAYS : MESSAGE_DAYS;
    return domain.expires() && ms / Hlc.DAY_MS < clock.millis() / Hlc.DAY_MS - days;
  }

  /** What a data directory holds: the keys of records, those that have expired, and files. */
  record Contents(Set<Hash> records, Set<Hash> expired, Set<FileRef> files) {}

  /** Reads the rows themselves, since the node hides purged records before it deletes them. */
  Contents read(Path data) throws IOException {
    Contents found = new Contents(new HashSet<>(), new HashSet<>(), new HashSet<>());
    try (Database database =
            DatabaseDirectory.openSnapshot(NodeOptions.storeIn(data), Column.LAYOUT);
        RocksIterator rows = database.scanOnce(Column.TIMELINE)) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        byte[] row = rows.key();
        Hash key = Keys.hash(row, 1 + Keys.HLC);
        found.records().add(key);
        if (isExpired(Domain.of(row[0]), Hlc.physicalMs(Keys.longAt(row, 1)))) {
          found.expired().add(key);
        }
      }
    }
    FileDirectory files = FileDirectory.in(data);
    for (int shard = 0; shard < FileDirectory.SHARDS; shard++) {
      files.list(shard).stream()
          .filter(file -> Files.exists(files.file(file)))
          .forEach(found.files()::add);
    }
    return found;
  }

  /** Asserts that a data directory has all that was acknowledged before a time, and reads it. */
  Contents requireAllIn(Path data, long beforeMs) throws IOException {
    Contents found = read(data);
    Map<Hash, Entry> lost = new HashMap<>();
    records.forEach(
        (key, entry) -> {
          if (entry.answeredMs() < beforeMs && !found.records().contains(key) && mustKeep(key)) {
            lost.put(key, entry);
          }
        });
    assertThat(lost).as("records that %s has lost", data).isEmpty();
    List<String> lostPieces = new ArrayList<>();
    for (Map.Entry<FileRef, Upload> upload : uploads.entrySet()) {
      FileRef file = upload.getKey();
      List<Integer> pieces = piecesToKeep(file);
      if (!pieces.isEmpty()) {
        FileCheck check = FileCheck.of(FileDirectory.in(data).file(file), file, bytes -> {});
        pieces.stream()
            .filter(index -> upload.getValue().answeredMs().get(index) < beforeMs)
            .filter(index -> index == LIST ? !check.hasList() : !check.sound().get(index))
            .forEach(index -> lostPieces.add(FileDirectory.name(file) + " " + index));
      }
    }
    assertThat(lostPieces).as("pieces that %s has lost", data).isEmpty();
    return found;
  }
}
