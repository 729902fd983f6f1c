package dev.parley.node.config;

import java.util.Set;

/// Lists the settings that a node reads, including those of its extensions.
public final class SettingNames {

  private SettingNames() {}

  public static Set<String> all() {
    Settings settings = new Settings();
    NodeConfig.read(settings);
    return settings.known();
  }
}
