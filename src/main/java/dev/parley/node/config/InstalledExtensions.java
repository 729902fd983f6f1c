package dev.parley.node.config;

import java.util.List;
import java.util.ServiceLoader;

/// Searches the class path for extensions once, at the first use.
final class InstalledExtensions {

  static final List<ExtensionProvider> PROVIDERS =
      ServiceLoader.load(ExtensionProvider.class, ExtensionProvider.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  private InstalledExtensions() {}
}
