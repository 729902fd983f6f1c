package dev.parley.cli.network;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Sizes;
import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.network.Network;
import dev.parley.client.network.NetworkNode;
import dev.parley.client.network.StorageUsage;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.NetworkSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/// Formats a network for people and for scripts. The JSON has the names of the HTTP API.
final class NetworkFormat {

  private NetworkFormat() {}

  static List<String> settings(Network network) {
    NetworkSettings it = network.settings();
    return List.of(
        "name            " + Printable.quoted(network.name()),
        "message days    " + days(it.messageDays()),
        "file days       " + (it.fileDays() == 0 ? "as long as messages" : it.fileDays()),
        "quota           " + limit(it.quota()),
        "largest file    " + limit(it.largestFile()));
  }

  private static String days(long days) {
    return days == 0 ? "for ever" : Long.toString(days);
  }

  private static String limit(long bytes) {
    return bytes == 0 ? "no limit" : Sizes.text(bytes);
  }

  static String node(NetworkNode node) {
    String state =
        node.isThis()
            ? "this node"
            : node.connected()
                ? "connected"
                : node.lastSeen() == 0
                    ? "not connected"
                    : "last seen " + TimeText.date(node.lastSeen());
    return (node.peerId() == null ? node.address() : node.peerId())
        + "  "
        + state
        + (node.url() == null ? "" : "  " + Printable.of(node.url().toString()))
        + (node.name().isEmpty() ? "" : "  " + Printable.quoted(node.name()));
  }

  static List<String> storage(StorageUsage storage, Map<Address, String> names) {
    List<String> lines = new ArrayList<>();
    lines.add("Stored: " + share(storage.total(), storage.strangers()));
    for (StorageUsage.Author author : storage.authors()) {
      String name = names.get(author.address());
      lines.add(
          String.format(
              Locale.ROOT,
              "  %9s  %s  %s%s",
              Sizes.text(author.bytes()),
              author.address(),
              Printable.of(author.standing()),
              name == null ? "" : "  " + Printable.quoted(name)));
    }
    if (!storage.peers().isEmpty()) {
      lines.add("Brought by other nodes in the last day:");
    }
    for (StorageUsage.Peer peer : storage.peers()) {
      lines.add("  " + peer.peerId() + "  " + share(peer.bytes(), peer.strangerBytes()));
    }
    return lines;
  }

  private static String share(long bytes, long strangers) {
    return Sizes.text(bytes)
        + (strangers == 0 ? "" : ", of which strangers wrote " + Sizes.text(strangers));
  }

  static JsonObject json(Network network) {
    NetworkSettings it = network.settings();
    JsonObject settings =
        new JsonObject()
            .put("message_days", it.messageDays())
            .put("file_days", it.fileDays())
            .put("quota", it.quota())
            .put("largest_file", it.largestFile());
    return new JsonObject()
        .put("id", network.id().toHex())
        .put("name", network.name())
        .put("root", network.root().toString())
        .put("people", network.people())
        .put("waiting", new JsonArray(network.waiting().stream().map(Address::toString).toList()))
        .put("role", network.role().toString())
        .put("stored", network.stored())
        .put("settings", settings)
        .put("nodes", array(network.nodes(), NetworkFormat::json));
  }

  private static JsonObject json(NetworkNode node) {
    return new JsonObject()
        .put("address", requireNonNull(node.address()).toString())
        .put("peer_id", Objects.toString(node.peerId(), null))
        .put("name", node.name())
        .put("url", Objects.toString(node.url(), null))
        .put("addresses", new JsonArray(node.addresses()))
        .put("this", node.isThis())
        .put("connected", node.connected())
        .put("last_seen", node.lastSeen() == 0 ? null : node.lastSeen());
  }

  static JsonObject json(StorageUsage storage) {
    return new JsonObject()
        .put("total", storage.total())
        .put("strangers", storage.strangers())
        .put("authors", array(storage.authors(), NetworkFormat::json))
        .put("peers", array(storage.peers(), NetworkFormat::json));
  }

  private static JsonObject json(StorageUsage.Author author) {
    return new JsonObject()
        .put("address", author.address().toString())
        .put("bytes", author.bytes())
        .put("standing", author.standing());
  }

  private static JsonObject json(StorageUsage.Peer peer) {
    return new JsonObject()
        .put("peer_id", peer.peerId().toString())
        .put("bytes", peer.bytes())
        .put("stranger_bytes", peer.strangerBytes());
  }

  private static <T> JsonArray array(List<T> items, Function<T, JsonObject> json) {
    return new JsonArray(items.stream().map(json).toList());
  }
}
