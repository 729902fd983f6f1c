package dev.parley.node.config;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Contract;
import dev.parley.node.InvalidSettingException;
import dev.parley.node.store.db.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The node settings that CLI commands need to work on its data, from the same sources as
/// [NodeConfig]. Parsing is lenient: errors are recorded and valid settings still apply, since an
/// operator needs the commands most when the node does not start.
public final class DataSettings {

  /// The name of the node's key in a data directory.
  public static final String KEY_FILE = "node.key";

  private static final String DATA = NodeConfig.variable("data");
  private static final long MIB = 1 << 20;

  private final Settings settings = new Settings();
  private final List<InvalidSettingException> mistakes = new ArrayList<>();
  private final Path data;
  private final Path keyFile;
  private final BackupOptions backup;
  private final StoreOptions store;

  /// Whether the sources name another data directory than the command does.
  private final boolean isOfAnotherNode;

  private DataSettings(@Nullable Path file, Map<String, String> environment, @Nullable Path named) {
    // The first pass collects the names of all settings.
    NodeConfig.read(settings);
    check(() -> NodeConfig.readFile(file, settings));
    check(() -> NodeConfig.readEnvironment(environment, settings));
    check(() -> NodeConfig.read(settings));
    Path configured = valid(() -> settings.path("data", null), null);
    isOfAnotherNode = named != null && configured != null && !isSame(named, configured);
    if (named != null) {
      data = named;
    } else {
      data = configured == null ? Path.of("data") : configured;
    }
    keyFile = valid(() -> NodeConfig.keyFile(settings, data), data.resolve(KEY_FILE));
    backup = valid(() -> BackupOptions.read(settings), BackupOptions.NONE);
    store = valid(() -> NodeConfig.store(settings, data), StoreOptions.at(data));
  }

  /// Reads the settings for a data directory. If the file names another directory, it describes
  /// another node, and is not used. If the environment does, neither of them is used.
  ///
  /// @param named the directory that the user has named; null for that of the settings
  public static DataSettings load(Map<String, String> environment, @Nullable Path named) {
    DataSettings all = new DataSettings(NodeConfig.file(environment), environment, named);
    if (!all.isOfAnotherNode) {
      return all;
    }
    return new DataSettings(null, environment.containsKey(DATA) ? Map.of() : environment, named);
  }

  private void check(Runnable reading) {
    try {
      reading.run();
    } catch (InvalidSettingException e) {
      mistakes.add(e);
    }
  }

  @Contract("_, !null -> !null")
  private <T> @Nullable T valid(Supplier<T> reading, @Nullable T otherwise) {
    try {
      return reading.get();
    } catch (InvalidSettingException e) {
      mistakes.add(e);
      return otherwise;
    }
  }

  private static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException missing) {
      return one.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
    }
  }

  /// Returns the first invalid setting, which would abort a node's startup.
  public @Nullable InvalidSettingException mistake() {
    return mistakes.isEmpty() ? null : mistakes.getFirst();
  }

  public Path data() {
    return data;
  }

  public Path keyFile() {
    return keyFile;
  }

  /// The directory of the scheduled backups.
  public @Nullable Path backups() {
    return backup.directory();
  }

  /// Returns how many backups to keep in a directory. `backup.keep` applies only to [#backups].
  public int keepIn(Path directory) {
    boolean isSet = settings.has("backup.keep") && backups() != null;
    return isSet && isSame(directory, requireNonNull(backups()))
        ? backup.keep()
        : BackupOptions.KEEP_AS_BEFORE;
  }

  public long minFreeDiskBytes() {
    return store.minFreeDiskBytes();
  }

  /// The store, with the node's network, retention and reserve of disk space. Blocks.
  public StoreOptions store() {
    return NodeOptions.storeIn(data)
        .withRetention(store.retention())
        .withFiles(store.files())
        .withMinFreeDisk(store.minFreeDiskBytes());
  }

  /// Environment variables that give another process these settings, in any working directory.
  public Map<String, String> variables() {
    Map<String, Object> values = new HashMap<>();
    values.put("data", data.toAbsolutePath());
    values.put("node.key_file", keyFile.toAbsolutePath());
    values.put("store.retention_days", store.retention().toDays());
    values.put("store.file_days", store.files().retention().toDays());
    values.put("store.min_free_disk_mb", store.minFreeDiskBytes() / MIB);
    if (backups() != null) {
      values.put("backup.directory", backups().toAbsolutePath());
      if (settings.has("backup.keep")) {
        values.put("backup.keep", backup.keep());
      }
    }
    Map<String, String> variables = new HashMap<>();
    values.forEach((name, value) -> variables.put(NodeConfig.variable(name), value.toString()));
    return variables;
  }
}
