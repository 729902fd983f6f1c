package dev.parley.node.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// A part of a node that a process runs.
public enum NodeRole {
  /// Stores the records.
  STORE,
  /// Serves clients over HTTP.
  HTTP,
  /// Exchanges records with peers.
  P2P;

  public static final Set<NodeRole> DEFAULT = Set.of(STORE, HTTP, P2P);

  /// The names that the setting `roles` accepts: these, and those of the extensions.
  public static List<String> names(List<ExtensionProvider> extensions) {
    List<String> names = new ArrayList<>();
    for (NodeRole role : values()) {
      names.add(role.wireName());
    }
    extensions.forEach(extension -> names.addAll(extension.roles()));
    return names;
  }

  /// Whether a process with these roles works without a cluster. Extensions need no store.
  static boolean standAlone(Set<NodeRole> roles) {
    return roles.contains(STORE) || roles.isEmpty();
  }

  /// Returns the role's name in the settings.
  public String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }
}
