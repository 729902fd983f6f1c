package dev.parley.node.config;

import dev.parley.node.InvalidSetting;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * Adds the roles and settings of an {@link Extension} to those of a node, and repairs its data.
 * Implementations are found by {@link ServiceLoader}.
 */
public interface ExtensionProvider {

  /** All providers on the class path. */
  static List<ExtensionProvider> all() {
    return InstalledExtensions.PROVIDERS;
  }

  /** The names that it adds to the setting {@code roles}. */
  List<String> roles();

  /**
   * Reads all its settings, even if it has no role: a setting that nobody reads is unknown.
   *
   * @param roles the roles of the process
   * @return empty if none of the roles is its own
   * @throws InvalidSetting for the first invalid setting
   */
  Optional<Extension> read(Settings settings, List<String> roles);

  /**
   * Repairs its database in the data directory of a stopped node, if there is one.
   *
   * @param always repair even without damage
   * @param out receives a report
   */
  void repair(Path data, boolean always, Consumer<String> out);

  /** Removes the warning that data is missing from its database, if there is one. */
  void acceptLoss(Path data);
}
