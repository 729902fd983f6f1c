package dev.parley.node.config;

import static dev.parley.protocol.Access.LOCAL;
import static dev.parley.protocol.Access.OPEN;
import static dev.parley.protocol.Access.PRIVATE;

import dev.parley.node.http.HttpOptions;
import dev.parley.protocol.Access;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Settings that differ from their defaults, but have no effect.
///
/// @param at the kinds of node that ignore them; only a node that has started knows its kind
/// @param advice why that is, and what to do instead
public record IgnoredSettings(List<String> names, Set<Access> at, String advice) {

  String text() {
    return "this node ignores " + String.join(", ", names) + ": " + advice;
  }

  /// Marks the settings that have no effect with these options. Extensions mark their own.
  static void mark(Settings settings, NodeOptions options, boolean inCluster) {
    byAccess(settings);
    byHttp(settings, options.http());
    if (options.backup().directory() == null) {
      settings.ignore("it makes no backups until backup.directory is set", "backup.");
    }

    // The processes of a cluster may share their settings, whatever their roles are.
    if (!inCluster) {
      settings.ignore("set cluster.enabled = true to join a cluster", "cluster.");
      byRoles(settings, options.roles());
    }
  }

  private static void byAccess(Settings settings) {
    String byAdmins = "in a private network, admins set this with `parley network set %s`";
    Set<Access> isPrivate = Set.of(PRIVATE);
    settings.ignoreAt(
        isPrivate, String.format(Locale.ROOT, byAdmins, "--message-days"), "store.retention_days");
    settings.ignoreAt(
        isPrivate, String.format(Locale.ROOT, byAdmins, "--file-days"), "store.file_days");
    settings.ignoreAt(
        isPrivate, String.format(Locale.ROOT, byAdmins, "--largest-file"), "store.largest_file_mb");
    settings.ignoreAt(
        isPrivate,
        "a private network lists its nodes itself; add one with `parley network invite --for-node`",
        "http.other_nodes");
    settings.ignoreAt(
        Set.of(LOCAL, PRIVATE),
        "only an open node has such limits; a private network has `parley network set --quota`",
        "http.limits.ip_mb_per_day",
        "p2p.peer_kib_per_second");
    settings.ignoreAt(
        Set.of(LOCAL, OPEN),
        "it is in no private network; see /docs/run/network#access-modes-local-private-and-open",
        "network_name",
        "first_group",
        "node.name");
    settings.ignoreAt(
        Set.of(LOCAL),
        "a local node talks only to this machine; see /docs/run/network",
        "p2p.allow_networks");
  }

  private static void byHttp(Settings settings, HttpOptions http) {
    if (!http.https().isOn()) {
      settings.ignore("it serves no HTTPS until domain is set", "https.");
    } else if (http.https().certificate() != null) {
      settings.ignore(
          "it asks no authority for a certificate while https.certificate is set",
          "https.acme_url",
          "https.acme_root",
          "https.email");
    }
    if (http.trustForwardedFor()) {
      settings.ignore(
          "with http.trust_forwarded_for all connections are the proxy's, so limit them there",
          "http.limits.ip_connections");
    }
  }

  private static void byRoles(Settings settings, Set<NodeRole> roles) {
    if (!roles.contains(NodeRole.STORE)) {
      settings.ignore("scheduled backups need \"store\" in roles", "backup.directory");
    }
    if (!roles.contains(NodeRole.P2P)) {
      settings.ignore("it talks to no peers without \"p2p\" in roles", "p2p.");
    }
  }
}
