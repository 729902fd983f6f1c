package dev.parley.node.config;

import dev.parley.node.InvalidSettingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/// Adds the roles and settings of an [Extension] to those of a node, and repairs its data.
/// Implementations are found by [ServiceLoader].
public interface ExtensionProvider {

  /// All providers on the class path.
  static List<ExtensionProvider> all() {
    return InstalledExtensions.PROVIDERS;
  }

  /// Returns the names that the extension adds to the setting `roles`.
  List<String> roles();

  /// Reads all of the extension's settings, even if it has no role, since unread settings are
  /// rejected as unknown.
  ///
  /// @param roles the roles of the process
  /// @return empty if none of the roles belongs to the extension
  /// @throws InvalidSettingException for the first invalid setting
  Optional<Extension> read(Settings settings, List<String> roles);

  /// Repairs the extension's database in the data directory of a stopped node.
  ///
  /// @param always whether to repair even an intact database
  /// @param out receives a report
  void repair(Path data, boolean always, Consumer<String> out);

  /// Clears the data-loss warning of the extension's database.
  void acceptLoss(Path data);
}
