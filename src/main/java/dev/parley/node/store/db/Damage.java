package dev.parley.node.store.db;

import dev.parley.node.bus.StoreCondition.TableCheck;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.Warning.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The known damage of a database: missing records and corrupt tables. It is stored in a file next
/// to the tables, so that it survives restarts. Thread-safe.
public final class Damage {

  private static final Logger LOG = LoggerFactory.getLogger(Damage.class);

  private static final String FILE = "DAMAGE";
  private static final String MISSING = "missing";
  private static final String TABLE = "table";
  private static final int MAX_SHOWN = 100;

  private final Path directory;

  /// Maps each corrupt SST file to its column family.
  private final Map<String, String> tables = new LinkedHashMap<>();

  /// The number of missing acknowledged records: 0 if unknown, null if none is missing.
  private @Nullable Long missing;

  private final boolean readOnly;
  private TableCheck check = TableCheck.NONE;
  private volatile boolean sound = true;

  private Damage(Path directory, boolean readOnly) {
    this.directory = directory;
    this.readOnly = readOnly;
  }

  /// Loads the damage that was known when the database was last used.
  static Damage load(Path directory, boolean readOnly) {
    Damage damage = new Damage(directory, readOnly);
    try {
      Files.readAllLines(directory.resolve(FILE)).forEach(line -> damage.read(line.split(" ")));
    } catch (NoSuchFileException _) {
      return damage;
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot read {}: {}", directory.resolve(FILE), e.toString());
    }
    return damage;
  }

  private void read(String[] words) {
    if (words.length == 2 && words[0].equals(MISSING)) {
      missing = Long.valueOf(words[1]);
    } else if (words.length == 3 && words[0].equals(TABLE)) {
      tables.put(words[2], words[1]);
    }
    sound = missing == null && tables.isEmpty();
  }

  /// Records that acknowledged records are missing.
  public synchronized void setMissing(long records) {
    missing = records + (missing == null ? 0 : missing);
    save();
  }

  /// Whether no acknowledged record is missing.
  public synchronized boolean isComplete() {
    return missing == null;
  }

  /// Whether no damage is known. It takes no lock, so an event loop may ask.
  public boolean isSound() {
    return sound;
  }

  /// Clears the data-loss warning, after a sync with a peer or when the operator accepts the loss.
  public synchronized void setComplete() {
    missing = null;
    save();
  }

  /// Records a corrupt table; true if it was unknown.
  synchronized boolean addTable(String column, String name) {
    boolean news = tables.putIfAbsent(name, column) == null;
    if (news) {
      save();
    }
    return news;
  }

  /// Forgets corrupt SST files that are no longer in use.
  synchronized void retainTables(Collection<String> used) {
    if (tables.keySet().retainAll(used)) {
      save();
    }
  }

  /// Records the progress of a check of all tables.
  public synchronized void checking(boolean running, long startedMs, int all, int read) {
    check = new TableCheck(running, startedMs, all, read, List.of());
  }

  /// The last check of all tables, with all damage that is known.
  public synchronized TableCheck check() {
    List<String> damaged = tables.keySet().stream().limit(MAX_SHOWN).toList();
    return new TableCheck(
        check.running(), check.startedMs(), check.tables(), check.read(), damaged);
  }

  /// Column families that have corrupt tables.
  public synchronized Set<String> columns() {
    return Set.copyOf(tables.values());
  }

  public synchronized List<Warning> warnings() {
    List<Warning> warnings = new ArrayList<>(2);
    if (missing != null) {
      String what = missing == 0 ? "some" : String.valueOf(missing);
      warnings.add(
          new Warning(
              Code.RECORDS_MISSING,
              what
                  + " acknowledged records are missing: peers bring back what they have. If there"
                  + " are none, accept the loss with `parley repair --accept-loss`"));
    }
    if (!tables.isEmpty()) {
      String names =
          tables.entrySet().stream()
              .map(table -> table.getKey() + " of " + table.getValue())
              .collect(Collectors.joining(", "));
      warnings.add(
          new Warning(
              Code.TABLE_DAMAGED,
              String.format(
                  Locale.ROOT,
                  "parts of the database cannot be read (%s): stop the node and run `parley repair`",
                  names)));
    }
    return warnings;
  }

  private void save() {
    sound = missing == null && tables.isEmpty();
    if (readOnly) {
      return;
    }
    Path file = directory.resolve(FILE);
    try {
      if (missing == null && tables.isEmpty()) {
        Files.deleteIfExists(file);
        return;
      }
      List<String> lines = new ArrayList<>();
      if (missing != null) {
        lines.add(MISSING + " " + missing);
      }
      tables.forEach((name, column) -> lines.add(String.join(" ", TABLE, column, name)));
      Path fresh = directory.resolve(FILE + ".new");
      Files.write(fresh, lines);
      Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      LOG.warn("cannot write {}: {}", file, e.toString());
    }
  }
}
