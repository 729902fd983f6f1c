package dev.parley.node.http;

import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/// The JSON of `POST /records`.
public final class HandedBack {

  private HandedBack() {}

  /// A request with the records as a node lists them.
  public static JsonObject request(List<? extends SignedRecord> records) {
    JsonArray ops = new JsonArray();
    JsonArray messages = new JsonArray();
    for (SignedRecord record : records) {
      JsonWriter json = new JsonWriter(1_024);
      if (record instanceof MemberOp op) {
        ApiJson.writeOp(json, op);
        ops.add(new JsonObject(json.toString()).put("chat_id", op.chat().toHex()));
      } else {
        ApiJson.writeMessage(json, (Message) record);
        messages.add(new JsonObject(json.toString()));
      }
    }
    return JsonObject.of("messages", messages, "ops", ops);
  }

  /// For each record its code, or its status if it has none.
  public static List<String> results(JsonObject answer) {
    return answer.getJsonArray("results").stream()
        .map(JsonObject.class::cast)
        .map(result -> result.getString("code", result.getString("status")))
        .toList();
  }
}
