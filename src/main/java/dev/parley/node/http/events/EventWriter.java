package dev.parley.node.http.events;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.EventPage.Resync;
import dev.parley.node.bus.events.LiveEvents.Delivery;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/// Writes events as `text/event-stream`: a cursor, a kind and a line of JSON.
final class EventWriter {

  /// An upper bound for the JSON fields of a record, without its text and control.
  private static final int RECORD_BYTES = 1_024;

  private final Buffer out = Buffer.buffer();

  /// Asks the client to connect again a second after the stream has ended.
  EventWriter retry() {
    out.appendString("retry: 1000\n\n");
    return this;
  }

  EventWriter event(Event event) {
    return write(event.cursor(), event.record().domain().kind(), json(event));
  }

  /// Writes an event or a typing signal. A signal has no cursor, since it cannot be replayed.
  EventWriter delivery(Delivery delivery) {
    if (delivery.event() != null) {
      return event(delivery.event());
    }
    JsonWriter json = new JsonWriter(RECORD_BYTES);
    ApiJson.writeSignal(json, requireNonNull(delivery.signal()));
    return write(Signal.KIND, json);
  }

  /// Tells the client that it has received all missed events.
  EventWriter ready(String cursor, String node) {
    return write(cursor, "ready", new JsonWriter(80).object().field("node", node).end());
  }

  /// Writes the node's status. It has no cursor, since every stream starts with the current status.
  EventWriter node(NodeStatus status) {
    return write("node", status.toJson());
  }

  /// Writes the `resync` event: the stream cannot be resumed, so the client must reload its state.
  EventWriter resync(String cursor, Resync reason) {
    return write(cursor, "resync", reason(reason));
  }

  /// The final event, with the reason why the node ends the stream.
  EventWriter end(String cursor, StreamMetrics.End reason) {
    return write(cursor, "end", reason(reason));
  }

  /// A heartbeat: a comment with the current cursor. It triggers no event in the client.
  EventWriter heartbeat(String cursor) {
    out.appendString(":\n");
    id(cursor).appendString("\n");
    return this;
  }

  Buffer toBuffer() {
    return out;
  }

  private EventWriter write(String cursor, String kind, JsonWriter data) {
    id(cursor);
    return write(kind, data);
  }

  private EventWriter write(String kind, JsonWriter data) {
    out.appendString("event: ").appendString(kind).appendString("\ndata: ");
    out.appendBytes(data.toBytes()).appendString("\n\n");
    return this;
  }

  private Buffer id(String cursor) {
    return out.appendString("id: ").appendString(cursor).appendString("\n");
  }

  private static JsonWriter reason(Enum<?> reason) {
    return new JsonWriter(32).object().field("reason", reason.toString()).end();
  }

  private static JsonWriter json(Event event) {
    SignedRecord record = event.record();
    JsonWriter json = new JsonWriter(RECORD_BYTES + 4 * record.contentBytes() / 3);
    // A switch expression makes the compiler check that all domains are covered.
    Runnable write =
        switch (record.domain()) {
          case MESSAGES -> () -> ApiJson.writeMessage(json, (Message) record);
          case MEMBERS -> () -> ApiJson.writeOpEvent(json, (MemberOp) record, event.standing());
          case IDENTITY -> () -> ApiJson.writeIdentity(json, (Identity) record);
          case READS ->
              () -> writeRead(json, (ReadMark) record, requireNonNull(event.kind()), event.peer());
          case FILES -> throw new IllegalArgumentException("the record of a file is no event");
        };
    write.run();
    return json;
  }

  /// Writes the event of a read mark. It is not the record, since it lacks the signature.
  ///
  /// @param peer the other user of the dialog
  private static void writeRead(
      JsonWriter json, ReadMark mark, ChatKind kind, @Nullable Address peer) {
    json.object().field("chat_id", mark.chat()).field("kind", kind.toString());
    if (peer != null) {
      json.field("peer", peer);
    }
    json.field("author", mark.signed().author()).name("position").decimal(mark.position());
    json.name("hlc").decimal(mark.signed().hlc()).end();
  }
}
