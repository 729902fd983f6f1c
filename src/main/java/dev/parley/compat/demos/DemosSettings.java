package dev.parley.compat.demos;

import dev.parley.compat.demos.DemosServerOptions.MailRetention;
import dev.parley.compat.demos.server.SocketOptions;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions.Network;
import dev.parley.compat.demos.server.signaling.SignalingServerOptions;
import dev.parley.node.config.Settings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Reads the tables `[demos.…]` of the settings.
final class DemosSettings {

  private static final int MAX = 1_000_000;
  private static final int MAX_PORT = 65_534;

  private final Settings settings;
  private final String table;

  private DemosSettings(Settings settings, String server) {
    this.settings = settings;
    this.table = "demos." + server + ".";
  }

  static DemosServerOptions read(Settings settings) {
    return new DemosServerOptions(
        new DemosSettings(settings, "signaling").signaling(),
        new DemosSettings(settings, "l2ps").l2ps(),
        new DemosSettings(settings, "mail").keeping());
  }

  private L2psServerOptions l2ps() {
    L2psServerOptions defaults = L2psServerOptions.DEFAULT;
    return new L2psServerOptions(
        sockets(defaults.sockets()),
        networks(),
        settings.flag(table + "newest_wins", defaults.newestWins()),
        defaults.offlineLimit(),
        settings.integer(
            table + "registrations_per_minute", defaults.registrationsPerMinute(), 0, MAX));
  }

  private List<Network> networks() {
    Map<String, Set<String>> members = new LinkedHashMap<>();
    for (String uid : settings.list(table + "networks", List.of())) {
      members.put(uid, new LinkedHashSet<>());
    }
    for (String member : settings.list(table + "members", List.of())) {
      int colon = member.indexOf(':');
      Set<String> network = colon < 0 ? null : members.get(member.substring(0, colon));
      if (network == null) {
        throw settings.wrong(
            table + "members", "must list NETWORK:ADDRESS of networks that are listed too");
      }
      network.add(member.substring(colon + 1));
    }
    return members.entrySet().stream()
        .map(network -> network(network.getKey(), network.getValue()))
        .toList();
  }

  private Network network(String uid, Set<String> members) {
    String setting = members.isEmpty() ? "networks" : "members";
    try {
      return new Network(uid, members);
    } catch (IllegalArgumentException e) {
      throw settings.wrong(table + setting, "must be valid: " + e.getMessage());
    }
  }

  private MailRetention keeping() {
    MailRetention defaults = MailRetention.DEFAULT;
    return new MailRetention(
        days("keep_days", defaults.letters(), 1),
        days("keep_log_days", defaults.log(), 0),
        defaults.boxLimit(),
        settings.integer(table + "conversation_limit", defaults.conversationLimit(), 1, MAX),
        defaults.nameLimit());
  }

  private Duration days(String name, Duration otherwise, int least) {
    return Duration.ofDays(settings.integer(table + name, (int) otherwise.toDays(), least, 36_500));
  }

  private SignalingServerOptions signaling() {
    settings.declareVariableAlias(table + "port", "RPC_SIGNALING_PORT");
    SignalingServerOptions defaults = SignalingServerOptions.DEFAULT;
    return new SignalingServerOptions(
        sockets(defaults.sockets()),
        settings.choice(
            table + "register_mode",
            defaults.registerMode(),
            SignalingServerOptions.RegisterMode.class),
        settings.flag(table + "offline_keys", defaults.offlineKeys()),
        defaults.offlineLimit());
  }

  private SocketOptions sockets(SocketOptions defaults) {
    String host = settings.text(table + "host", defaults.host());
    if (host.isBlank()) {
      throw settings.wrong(table + "host", "must be a host name or an IP address");
    }
    return new SocketOptions(
        host,
        settings.integer(table + "port", defaults.port(), 0, MAX_PORT),
        settings.flag(table + "trust_forwarded_for", defaults.trustForwardedFor()),
        defaults.limits());
  }
}
