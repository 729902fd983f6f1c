package dev.parley.client.http;

import static dev.parley.client.http.JsonFields.objects;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MemberPage;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.Receipt;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.http.Results.ConversationImpl;
import dev.parley.client.http.Results.ConversationPageImpl;
import dev.parley.client.http.Results.MemberImpl;
import dev.parley.client.http.Results.MemberPageImpl;
import dev.parley.client.http.Results.MessagePageImpl;
import dev.parley.client.http.Results.PreviewImpl;
import dev.parley.client.http.Results.ReceiptImpl;
import dev.parley.client.http.Results.RejectedImpl;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Parses the node's responses.
public final class ResponseReader {

  private static final Pattern OPS_CURSOR = Pattern.compile("(?:[0-9a-fA-F]{32}){1,16}");

  private ResponseReader() {}

  /// Applies a parser, and turns its failures into [UntrustedResponseException].
  public static <T> T read(JsonObject json, Function<JsonObject, T> parser) {
    try {
      return parser.apply(json);
    } catch (MalformedException | IllegalArgumentException | ClassCastException e) {
      throw new UntrustedResponseException(String.valueOf(e.getMessage()), e);
    }
  }

  static NodeInfo node(JsonObject json) {
    Map<String, Long> limits = new HashMap<>();
    for (Map.Entry<String, Object> limit : json.getJsonObject("limits", new JsonObject())) {
      if (limit.getValue() instanceof Number number) {
        limits.put(limit.getKey(), number.longValue());
      }
    }
    return new NodeInfo(
        NodeId.parse(JsonFields.text(json, "peer_id")),
        json.containsKey("addresses") ? JsonFields.texts(json, "addresses") : List.of(),
        JsonFields.text(json, "protocol"),
        json.getString("version", ""),
        limits,
        Access.PRIVATE.toString().equals(json.getValue("access")));
  }

  public static MessagePageImpl messages(JsonObject json, Hash chat, boolean isDialog) {
    List<Message> messages = new ArrayList<>();
    List<Rejected> rejected = new ArrayList<>();
    for (JsonObject item : objects(json, "messages")) {
      try {
        messages.add(message(item, chat, isDialog));
      } catch (RuntimeException e) {
        rejected.add(
            new RejectedImpl(
                String.valueOf(item.getValue("msg_id")), String.valueOf(e.getMessage())));
      }
    }
    return new MessagePageImpl(messages, rejected, json.getString("next"), read(json, "peer_read"));
  }

  /// Parses and verifies a message that must belong to a certain chat.
  public static Message message(JsonObject json, Hash chat, boolean isDialog) {
    Message message = VerifiedRecords.message(json);
    // Checks the kind too, since anybody can sign a group message with the id of a dialog.
    if (!message.chat().equals(chat) || (message.kind() == ChatKind.DM) != isDialog) {
      throw new MalformedException("chat_id", "is another chat's");
    }
    return message;
  }

  public static ConversationPage conversations(JsonObject json, Address self) {
    return new ConversationPageImpl(
        objects(json, "conversations").stream().map(item -> conversation(item, self)).toList(),
        json.getString("next"));
  }

  private static Conversation conversation(JsonObject json, Address self) {
    Hash chat = JsonFields.hash(json, "chat_id");
    ChatKind kind = JsonFields.kind(json);
    Address peer = kind == ChatKind.DM ? Address.parse(JsonFields.text(json, "peer")) : null;
    if (peer != null && !chat.equals(Ids.dmChat(self, peer))) {
      throw new MalformedException("chat_id", "does not derive from the two users");
    }
    JsonObject newest = json.getJsonObject("last");
    Message last = newest == null ? null : message(newest, chat, peer != null);
    if (last != null && last.kind() != kind) {
      throw new MalformedException("kind", "is not that of the conversation");
    }
    return new ConversationImpl(
        chat,
        kind,
        peer,
        json.getString("title", ""),
        json.getBoolean("accepted", false),
        Hlc.parse(json.getString("last_hlc", "0"), "last_hlc"),
        last == null ? null : PreviewImpl.of(last),
        JsonFields.number(json, "unread").intValue(),
        json.getBoolean("unread_capped", false),
        Hlc.parse(json.getString("read_position", "0"), "read_position"),
        read(json, "peer_read"));
  }

  public static @Nullable ReadPosition read(JsonObject json, String field) {
    JsonObject read = json.getJsonObject(field);
    return read == null ? null : ApiJson.readPosition(JsonTrees.fields(read));
  }

  public static MemberPage members(JsonObject json, Hash chat) {
    List<Member> members =
        objects(json, "members").stream()
            .<Member>map(item ->
                new MemberImpl(
                    Address.parse(JsonFields.text(item, "address")),
                    JsonFields.constant(Role.class, JsonFields.text(item, "role"), "role"),
                    Hlc.parse(JsonFields.text(item, "since"), "since"),
                    Address.parse(JsonFields.text(item, "added_by")),
                    item.getString("inviter") == null
                        ? null
                        : Address.parse(item.getString("inviter")),
                    item.getInteger("rank", 0),
                    read(item, "read")))
            .toList();
    return new MemberPageImpl(
        chat,
        JsonFields.kind(json),
        json.getString("title", ""),
        JsonFields.hashes(json, "heads"),
        members,
        json.getString("next"));
  }

  public static Identity identity(JsonObject json, Address user) {
    Identity identity = VerifiedRecords.identity(json);
    if (!identity.author().equals(user)) {
      throw new MalformedException("address", "is another user's");
    }
    return identity;
  }

  public static List<Identity> identities(JsonObject json, Set<Address> users) {
    List<JsonObject> items = objects(json, "identities");
    if (items.size() > users.size()) {
      throw new MalformedException("identities", "are more than were asked for");
    }
    List<Identity> identities = items.stream().map(VerifiedRecords::identity).toList();
    if (!identities.stream().map(Identity::author).allMatch(users::contains)) {
      throw new MalformedException("address", "is another user's");
    }
    return identities;
  }

  /// Parses the response to a write.
  ///
  /// @param id the field with the record's id
  public static Receipt receipt(JsonObject json, @Nullable String id, SignedRecord sent) {
    if (id != null && !JsonFields.hash(json, id).equals(sent.key())) {
      throw new MalformedException(id, "is not what was sent");
    }
    return new ReceiptImpl(
        sent.key(),
        chat(sent),
        sent.signed().originTs(),
        Hlc.parse(json.getString("hlc", "0"), "hlc"),
        JsonFields.text(json, "status"));
  }

  /// Parses the response to a batch of ops; the receipt is that of the first.
  public static Receipt opReceipt(JsonObject json, List<MemberOp> sent) {
    List<JsonObject> results = objects(json, "results");
    if (results.size() != sent.size()) {
      throw new MalformedException("results", "must be one for each op");
    }
    requireAccepted(json);
    return receipt(results.getFirst(), "op_id", sent.getFirst());
  }

  /// Returns the sent ops with their HLC timestamps, from a response that [#opReceipt] has checked.
  public static List<MemberOp> stamped(JsonObject json, List<MemberOp> sent) {
    List<JsonObject> results = objects(json, "results");
    return IntStream.range(0, sent.size())
        .mapToObj(i -> sent.get(i).withHlc(receipt(results.get(i), "op_id", sent.get(i)).hlc()))
        .map(ResponseReader::withValidHlc)
        .toList();
  }

  /// Repairs a missing or invalid HLC timestamp from the node, so that the device does not drop the
  /// user's own op.
  private static MemberOp withValidHlc(MemberOp op) {
    long ts = op.signed().originTs();
    return Math.abs(Hlc.physicalMs(op.hlc()) - ts) <= Limits.MAX_HLC_DISTANCE_MS
        ? op
        : op.withHlc(Hlc.of(ts, 0));
  }

  /// Throws an [ApiException] for the first op of a batch that the node rejected.
  public static void requireAccepted(JsonObject json) {
    for (JsonObject result : objects(json, "results")) {
      if (result.getString("status", "").equals("rejected")) {
        String code = result.getString("code", "");
        String reason = json.getString("detail", reason(code));
        throw new ApiException(
            status(code), code, reason, List.of(), null, json.copy().mergeIn(result));
      }
    }
  }

  /// Parses from a rejection the joins and links that an op must also reference.
  public static List<Hash> unseen(JsonObject problem) {
    return problem.getValue("unseen") == null ? List.of() : JsonFields.hashes(problem, "unseen");
  }

  /// A page of verified ops. A single invalid op makes the whole response untrusted.
  public record OpPage(List<MemberOp> ops, List<Hash> heads, String cursor, boolean hasMore) {}

  public static OpPage ops(JsonObject json, Hash chat) {
    return new OpPage(
        objects(json, "ops").stream().map(op -> VerifiedRecords.op(op, chat)).toList(),
        JsonFields.hashes(json, "heads"),
        cursor(json),
        json.getString("next") != null);
  }

  /// The verified ops of a list that has neither heads nor a cursor.
  public static List<MemberOp> plainOps(JsonObject json, Hash chat) {
    return objects(json, "ops").stream().map(op -> VerifiedRecords.op(op, chat)).toList();
  }

  private static String cursor(JsonObject json) {
    String cursor = json.getString("cursor", "");
    // Validates the cursor, since it is stored and may be sent to another node, which must not
    // reject it.
    if (!OPS_CURSOR.matcher(cursor).matches()) {
      throw new MalformedException("cursor", "must be up to 16 parts of 32 hex digits");
    }
    return cursor;
  }

  /// The reason for an op that failed while others of its request succeeded.
  private static String reason(String code) {
    return switch (code) {
      case "group_busy" -> "a part of the change is not applied yet: check the group in a moment";
      case "group_frozen" ->
          "a part of the change is not applied: the group has too many ops for this node";
      default -> "the node rejected the op";
    };
  }

  /// The HTTP status for an error code: a response with several results has one status for all.
  private static int status(String code) {
    return switch (code) {
      case "bad_signature", "stale_timestamp", "unsupported_sig_version" -> 401;
      case "not_member",
          "not_admin",
          "user_mismatch",
          "not_invited",
          "invitation_ended",
          "purged" ->
          403;
      case "not_found" -> 404;
      case "exists", "stale_prev", "group_frozen", "group_full" -> 409;
      case "overloaded", "unavailable", "store_timeout", "group_busy" -> 503;
      default -> 400;
    };
  }

  private static @Nullable Hash chat(SignedRecord record) {
    return switch (record) {
      case Message message -> message.chat();
      case MemberOp op -> op.chat();
      case ReadMark mark -> mark.chat();
      case Identity _, FileRecord _ -> null;
    };
  }
}
