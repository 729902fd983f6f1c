package dev.parley.client.sync;

import static dev.parley.client.Procedures.await;

import dev.parley.base.Chunks;
import dev.parley.base.MalformedException;
import dev.parley.client.ConversationPage;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.http.JsonFields;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.ResponseReader;
import dev.parley.client.http.Results.RejectedImpl;
import dev.parley.client.http.SignedRequests;
import dev.parley.client.store.Position;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.json.ReuploadJson;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The HTTP requests by which a device lists, compares and re-uploads records. Signatures are
/// verified lazily, since the device already has most of the listed messages.
public final class ReplicaApi {

  /// The most chats that a node compares at once, and the most rows of a page.
  static final int MAX_COMPARED = 256;

  static final int MAX_PAGE = 500;

  /// A sanity limit on range digests, above what a node returns for one request.
  private static final int MAX_PARTS = 2_000;

  private static final int MAX_ASKED = 2_000;
  private static final int MAX_RECORDS = 100;
  private static final int MAX_REQUEST_BYTES = 400_000;

  private final ParleyClientImpl client;

  public ReplicaApi(ParleyClientImpl client) {
    this.client = client;
  }

  /// An unverified message from a node's listing.
  record Listed(JsonObject json) {

    /// Returns the message's position as the node claims it.
    @Nullable Position position() {
      try {
        return Position.of(
            Hlc.parse(JsonFields.text(json, "hlc"), "hlc"), JsonFields.hash(json, "msg_id"));
      } catch (MalformedException | ClassCastException _) {
        return null;
      }
    }

    /// Returns the message if its author has signed it for this chat, and otherwise adds an entry
    /// to `rejected`.
    @Nullable Message verify(Recipient chat, Address self, List<Rejected> rejected) {
      try {
        return ResponseReader.message(json, chat.chat(self), chat instanceof Recipient.Peer);
      } catch (RuntimeException e) {
        rejected.add(
            new RejectedImpl(
                String.valueOf(json.getValue("msg_id")), String.valueOf(e.getMessage())));
        return null;
      }
    }
  }

  /// All messages that a node lists in `[from, before)`.
  record Page(
      List<Listed> messages, Position from, Position before, @Nullable ReadPosition peerRead) {}

  /// Fetches the newest messages in `[floor, before)`.
  Page page(Recipient chat, Position floor, Position before, int limit) {
    String query = SignedRequests.page(limit, cursorOf(before)) + "&from_ts=" + floor.timeMs();
    return await(
        client
            .requests()
            .get(
                chat.path() + "/messages" + query,
                json ->
                    new Page(
                        atMost(2 * MAX_PAGE, JsonFields.objects(json, "messages")).stream()
                            .map(Listed::new)
                            .toList(),
                        startOf(json, floor, before),
                        before,
                        ResponseReader.read(json, "peer_read"))));
  }

  private static @Nullable String cursorOf(Position before) {
    return before.equals(Position.END) ? null : before.toString();
  }

  /// Returns the lower bound of a page or a digest range, which is the floor if the response has no
  /// `next`.
  private static Position startOf(JsonObject json, Position floor, Position before) {
    Position start =
        json.getString("next") == null ? floor : Position.before(json.getString("next"));
    if (!start.isBefore(before)) {
      throw new MalformedException("its pages of messages do not advance");
    }
    return start;
  }

  private static <T> List<T> atMost(int limit, List<T> items) {
    if (items.size() > limit) {
      throw new MalformedException("it lists more than was asked for");
    }
    return items;
  }

  /// A request for the digests of a chat's range.
  ///
  /// @param ops the device's cursor in the group's ops, to also check for new ones
  record Query(Recipient chat, Position floor, Position before, @Nullable String ops) {}

  /// The node's count and digest of the messages in `[from, before)`.
  record Part(Position from, Position before, int count, String hash) {}

  /// The node's digests for one chat.
  ///
  /// @param parts newest first; empty if the node denies access to the chat
  record Comparison(List<Part> parts, boolean hasNewOps) {}

  /// Compares chats in one request. The node may leave out the last ones.
  List<Comparison> compare(List<Query> questions) {
    JsonObject body =
        JsonObject.of("chats", new JsonArray(questions.stream().map(ReplicaApi::json).toList()));
    return await(
        client
            .requests()
            .query(
                "/compare",
                body,
                json -> {
                  List<JsonObject> answers =
                      atMost(questions.size(), JsonFields.objects(json, "chats"));
                  if (answers.isEmpty()) {
                    throw new MalformedException("chats", "must not be empty");
                  }
                  return IntStream.range(0, answers.size())
                      .mapToObj(i -> comparison(answers.get(i), questions.get(i)))
                      .toList();
                }));
  }

  private static JsonObject json(Query question) {
    JsonObject json =
        JsonObject.of(
            question.chat instanceof Recipient.Peer ? "peer" : "chat_id",
            question.chat.toString(),
            "from_ts",
            question.floor.timeMs(),
            "after",
            cursorOf(question.before),
            "ops",
            question.ops);
    json.getMap().values().removeIf(Objects::isNull);
    return json;
  }

  private static Comparison comparison(JsonObject json, Query asked) {
    List<Part> parts = new ArrayList<>();
    Position before = asked.before;
    for (JsonObject part :
        json.containsKey("parts")
            ? atMost(MAX_PARTS, JsonFields.objects(json, "parts"))
            : List.<JsonObject>of()) {
      Position from = startOf(part, asked.floor, before);
      parts.add(
          new Part(
              from,
              before,
              Math.clamp(JsonFields.number(part, "count").intValue(), 0, 2 * MAX_PAGE),
              JsonFields.text(part, "hash")));
      before = from;
    }
    return new Comparison(parts, json.getBoolean("new_ops", false));
  }

  /// A page of the user's conversations.
  ///
  /// @param rows without their previews
  /// @param newest the newest message of those chats for which the node has sent it
  record Inbox(ConversationPage rows, Map<Hash, Listed> newest) {}

  Inbox inbox(InboxFilter only, int limit, @Nullable String after) {
    String query =
        SignedRequests.page(limit, after) + (only == InboxFilter.ALL ? "" : "&only=" + only);
    return await(
        client
            .requests()
            .get(
                "/conversations" + query,
                json -> {
                  Map<Hash, Listed> newest = new HashMap<>();
                  for (JsonObject row : atMost(limit, JsonFields.objects(json, "conversations"))) {
                    if (row.remove("last") instanceof JsonObject last) {
                      newest.put(JsonFields.hash(row, "chat_id"), new Listed(last));
                    }
                  }
                  return new Inbox(ResponseReader.conversations(json, client.address()), newest);
                }));
  }

  /// Returns the ids of the records that the node is missing.
  ///
  /// @param kind `ops` or `messages`
  Set<Hash> missing(String kind, List<Hash> ids) {
    Set<Hash> missing = new HashSet<>();
    for (List<Hash> some : Chunks.of(ids, MAX_ASKED)) {
      JsonObject body = JsonObject.of(kind, new JsonArray(some.stream().map(Hash::toHex).toList()));
      missing.addAll(
          await(
              client
                  .requests()
                  .query(
                      "/records/missing",
                      body,
                      json -> atMost(some.size(), JsonFields.hashes(json, kind)))));
    }
    return missing;
  }

  /// Re-uploads one op. Blocks, and fails if the node rejects the op.
  public void reupload(MemberOp op) {
    String code = post("ops", JsonArray.of(JsonTrees.of(ReuploadJson::writeOp, op))).get(op.key());
    if (code != null) {
      throw new RefusedException(
          RefusedException.Reason.CONFLICT, "the node has rejected a change of a group: " + code);
    }
  }

  /// Re-uploads records, and returns the error code of each rejected one.
  ///
  /// @param units groups of records that must go into the same request
  Map<Hash, String> reupload(String kind, List<List<JsonObject>> units) {
    Map<Hash, String> refused = new HashMap<>();
    JsonArray records = new JsonArray();
    int bytes = 0;
    for (List<JsonObject> unit : units) {
      int length =
          new JacksonCodec().toString(new JsonArray(unit)).getBytes(StandardCharsets.UTF_8).length;
      if (records.size() + unit.size() > MAX_RECORDS || bytes + length > MAX_REQUEST_BYTES) {
        refused.putAll(post(kind, records));
        records = new JsonArray();
        bytes = 0;
      }
      unit.forEach(records::add);
      bytes += length;
    }
    refused.putAll(post(kind, records));
    return refused;
  }

  private Map<Hash, String> post(String kind, JsonArray records) {
    if (records.isEmpty()) {
      return Map.of();
    }
    return await(
        client
            .requests()
            .query(
                "/records",
                JsonObject.of(kind, records),
                json ->
                    atMost(records.size(), JsonFields.objects(json, "results")).stream()
                        .filter(result -> "rejected".equals(result.getString("status")))
                        .collect(
                            Collectors.toMap(
                                result -> JsonFields.hash(result, "id"),
                                result -> result.getString("code", ""),
                                (one, _) -> one))));
  }
}
