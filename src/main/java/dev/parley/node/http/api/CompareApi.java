package dev.parley.node.http.api;

import dev.parley.node.bus.Compare;
import dev.parley.node.bus.GroupOpsPage;
import dev.parley.node.bus.MessageRange;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.authentication.UserRateLimits;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.MessageCursor;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.codec.JsonWriter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntConsumer;

/// The endpoint `POST /compare`, by which a device finds which pages of its message history differ
/// from the node's.
public final class CompareApi {

  private static final int MAX_CHATS = 256;
  private static final int MESSAGES_PER_PART = 100;

  /// The scanned rows that cost one rate-limit token.
  private static final int ROWS_PER_TOKEN = 250;

  private final UserRateLimits rateLimits;
  private final ReaderClient reader;
  private final NodeId node;

  public CompareApi(UserRateLimits rateLimits, ReaderClient reader, NodeId node) {
    this.rateLimits = rateLimits;
    this.reader = reader;
    this.node = node;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.COMPARE, this::compare);
  }

  private void compare(AuthenticatedCall call) {
    call.validateQuery();
    Compare query = read(call.body(), call.user());
    IntConsumer giveBack = rateLimits.chargeWork(call, Compare.MAX_ROWS / ROWS_PER_TOKEN);
    call.then(
        reader.ask(query),
        answer -> {
          giveBack.accept(Math.max(0, Compare.MAX_ROWS - answer.rows()) / ROWS_PER_TOKEN);
          JsonWriter json = new JsonWriter(4_096).object().field("node", node.toString());
          json.name("chats").array();
          answer.results().forEach(result -> write(json.object(), result).end());
          call.answer(200, json.endArray().end());
        });
  }

  private static Compare read(byte[] body, Address user) {
    List<Compare.Chat> chats = new ArrayList<>();
    try (JsonReader in = JsonReader.open(body, HttpError::invalid)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "chats" -> in.objects(MAX_CHATS, () -> chats.add(readChat(in, user)));
          default -> throw in.unknown();
        }
      }
    }
    if (chats.isEmpty()) {
      throw HttpError.invalid("chats", "must have at least one entry");
    }
    return new Compare(chats);
  }

  private static Compare.Chat readChat(JsonReader in, Address user) {
    Address peer = null;
    Hash chat = null;
    long fromMs = 0;
    Bytes before = null;
    Bytes ops = null;
    for (String field = in.nextField(); field != null; field = in.nextField()) {
      switch (field) {
        case "peer" -> peer = in.parsed(Address::parse);
        case "chat_id" -> chat = in.parsed(Hash::parse);
        case "from_ts" -> fromMs = in.number(0, Hlc.MAX_PHYSICAL_MS);
        case "after" -> before = MessageCursor.parse(in.path(field), in.string(), false);
        case "ops" -> ops = opsCursor(in.path(field), in.string());
        default -> throw in.unknown();
      }
    }
    if ((peer == null) == (chat == null)) {
      throw HttpError.invalid(in.path("chat_id"), "or peer is required, but not both");
    }
    MessageRange range =
        new MessageRange(null, before, fromMs, Hlc.MAX_PHYSICAL_MS, false, MESSAGES_PER_PART);
    return new Compare.Chat(
        new Query.Messages(user, peer == null ? chat : Ids.dmChat(user, peer), peer, range), ops);
  }

  private static Bytes opsCursor(String field, String text) {
    return text.isEmpty()
        ? Bytes.EMPTY
        : QueryParameters.parseCursor(field, text, GroupOpsPage.PART_BYTES, GroupOpsPage.MAX_PARTS);
  }

  private static JsonWriter write(JsonWriter json, Compare.Result result) {
    if (result.refusal() != null) {
      HttpError error = HttpError.by(result.refusal());
      return error.writeDetails(json.field("code", error.code().toString()));
    }
    json.name("parts").array();
    for (Compare.Part part : result.parts()) {
      json.object().field("count", part.count());
      json.field("hash", HexFormat.of().formatHex(part.hash().view())).name("next");
      (part.next() == null ? json.nullValue() : json.string(MessageCursor.format(part.next())))
          .end();
    }
    return json.endArray().field("new_ops", result.hasNewOps());
  }
}
