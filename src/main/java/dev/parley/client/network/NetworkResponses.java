package dev.parley.client.network;

import static dev.parley.client.http.JsonFields.hash;
import static dev.parley.client.http.JsonFields.objects;
import static dev.parley.client.http.JsonFields.text;

import dev.parley.client.content.IdentityBlob;
import dev.parley.client.http.JsonFields;
import dev.parley.client.http.ResponseReader;
import dev.parley.client.network.LinkPreview.Destination;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.NetworkSettings;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Parses the node's responses about links and the network.
final class NetworkResponses {

  private NetworkResponses() {}

  static @Nullable Destination destination(@Nullable JsonObject json) {
    return json == null
        ? null
        : new Destination(
            hash(json, "chat_id"),
            JsonFields.kind(json),
            json.getString("title", ""),
            JsonFields.number(json, "members").intValue(),
            hash(json, "op_id"),
            json.getBoolean("approval", false));
  }

  /// The field `inviter`, with a verified name.
  static @Nullable Inviter inviter(JsonObject answer) {
    JsonObject json = answer.getJsonObject("inviter");
    if (json == null) {
      return null;
    }
    Address address = address(json, "address");
    return new Inviter(address, verifiedName(json.getJsonObject("identity"), address));
  }

  /// The lost account that a link's preview names, with a verified name.
  static LinkPreview.@Nullable LostAccount lostAccount(JsonObject answer) {
    Address address = replaces(answer);
    return address == null
        ? null
        : new LinkPreview.LostAccount(
            address, verifiedName(answer.getJsonObject("replaced_identity"), address));
  }

  private static String verifiedName(@Nullable JsonObject identity, Address owner) {
    return name(identity == null ? null : ResponseReader.identity(identity, owner));
  }

  /// The name in an identity; empty if it has none, or is null.
  static String name(@Nullable Identity identity) {
    return identity == null
        ? ""
        : IdentityBlob.parse(identity.blob()).flatMap(IdentityBlob::name).orElse("");
  }

  static boolean isBot(Identity identity) {
    return IdentityBlob.parse(identity.blob()).filter(IdentityBlob::isBot).isPresent();
  }

  static List<NetworkNode> nodes(JsonObject answer) {
    return answer.getValue("nodes") == null
        ? List.of()
        : objects(answer, "nodes").stream().map(NetworkResponses::node).toList();
  }

  /// The nodes that an open node names in `GET /node`. Only their URL and id are known.
  static List<NetworkNode> otherNodes(JsonObject status) {
    return status.getValue("other_nodes") == null
        ? List.of()
        : objects(status, "other_nodes").stream()
            .map(json ->
                new NetworkNode(
                    null,
                    NodeId.parse(text(json, "peer_id")),
                    "",
                    url(json.getString("url")),
                    List.of(),
                    false,
                    false,
                    0))
            .toList();
  }

  private static NetworkNode node(JsonObject json) {
    String peerId = json.getString("peer_id");
    String name = json.getString("name");
    return new NetworkNode(
        address(json, "address"),
        peerId == null ? null : NodeId.parse(peerId),
        name == null ? "" : name,
        url(json.getString("url")),
        strings(json, "addresses"),
        Boolean.TRUE.equals(json.getBoolean("this")),
        Boolean.TRUE.equals(json.getBoolean("connected")),
        number(json, "last_seen", 0));
  }

  /// Parses a node's URL, ignoring an invalid one, so that one bad identity does not make the whole
  /// response unreadable.
  private static @Nullable URI url(@Nullable String text) {
    try {
      URI url = new URI(text == null ? "" : text);
      boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
      boolean isBase = url.getRawQuery() == null && url.getRawFragment() == null;
      return isHttp && isBase && url.getHost() != null ? url : null;
    } catch (URISyntaxException notAUrl) {
      return null;
    }
  }

  static Network network(JsonObject json) {
    JsonObject settings = JsonFields.object(json, "settings");
    return new Network(
        hash(json, "id"),
        json.getString("name", ""),
        address(json, "root"),
        JsonFields.number(json, "people").intValue(),
        strings(json, "waiting").stream().map(Address::parse).toList(),
        JsonFields.constant(Role.class, text(json, "role"), "role"),
        number(json, "stored", 0),
        new NetworkSettings(
            JsonFields.integer(settings, "message_days"),
            JsonFields.integer(settings, "file_days"),
            JsonFields.integer(settings, "quota"),
            JsonFields.integer(settings, "largest_file")),
        nodes(json));
  }

  static GroupListing listedGroup(JsonObject json) {
    return new GroupListing(
        hash(json, "chat_id"),
        JsonFields.kind(json),
        json.getString("title", ""),
        JsonFields.number(json, "members").intValue(),
        JsonFields.number(json, "admins").intValue(),
        json.getValue("creator") == null ? null : Address.parse(text(json, "creator")),
        json.getBoolean("everyone", false),
        json.getBoolean("was_member", false),
        JsonFields.constant(GroupListing.State.class, text(json, "state"), "state"));
  }

  /// Parses a creator's groups. The ids are recomputed locally, so a node cannot list another key's
  /// group.
  static List<Hash> groupsOf(JsonObject json, Address creator) {
    return objects(json, "groups").stream()
        .map(item ->
            Ids.groupChat(
                creator,
                JsonFields.kind(item),
                Bytes.of(HexFormat.of().parseHex(text(item, "nonce")))))
        .toList();
  }

  static StorageUsage storage(JsonObject json) {
    return new StorageUsage(
        number(json, "total", 0),
        number(json, "strangers", 0),
        objects(json, "authors").stream()
            .map(item ->
                new StorageUsage.Author(
                    address(item, "address"), number(item, "bytes", 0), text(item, "standing")))
            .toList(),
        objects(json, "peers").stream()
            // Skips peers without an address: they have another key type, so their id is not a
            // NodeId.
            .filter(item -> item.getValue("address") != null)
            .map(item ->
                new StorageUsage.Peer(
                    NodeId.parse(text(item, "peer_id")),
                    number(item, "bytes", 0),
                    number(item, "stranger_bytes", 0)))
            .toList());
  }

  static Link link(JsonObject json, Hash chat) {
    String group = json.getString("group");
    return new Link(
        address(json, "address"),
        chat,
        hash(json, "op_id"),
        address(json, "author"),
        address(json, "maker"),
        number(json, "created", 0),
        number(json, "expires", Link.NO_LIMIT),
        number(json, "uses", Link.NO_LIMIT),
        JsonFields.number(json, "used").intValue(),
        json.getBoolean("for_nodes", false),
        json.getBoolean("admin", false),
        json.getBoolean("approval", false),
        replaces(json),
        group == null ? null : Hash.parse(group),
        JsonFields.constant(Link.State.class, text(json, "state"), "state"),
        strings(json, "joined").stream().map(Address::parse).toList());
  }

  private static Address address(JsonObject json, String field) {
    return Address.parse(text(json, field));
  }

  private static long number(JsonObject json, String field, long ifNull) {
    Long value = json.getLong(field);
    return value == null ? ifNull : value;
  }

  private static List<String> strings(JsonObject json, String field) {
    return json.getValue(field) == null ? List.of() : JsonFields.texts(json, field);
  }

  /// Returns the lost key that a link replaces.
  private static @Nullable Address replaces(JsonObject json) {
    return json.containsKey("replaces") ? address(json, "replaces") : null;
  }
}
