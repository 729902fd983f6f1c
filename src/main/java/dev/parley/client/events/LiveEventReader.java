package dev.parley.client.events;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.GroupChange;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.LiveEvent.ReadPosition;
import dev.parley.client.LiveEvent.Typing;
import dev.parley.client.Recipient;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.events.LiveEventRecords.NewIdentityImpl;
import dev.parley.client.events.LiveEventRecords.NewMessageImpl;
import dev.parley.client.events.LiveEventRecords.ReadPositionImpl;
import dev.parley.client.events.LiveEventRecords.ReadyImpl;
import dev.parley.client.events.LiveEventRecords.RejectedImpl;
import dev.parley.client.events.LiveEventRecords.ResyncImpl;
import dev.parley.client.events.LiveEventRecords.TypingImpl;
import dev.parley.client.http.HttpTransport;
import dev.parley.client.http.JsonFields;
import dev.parley.client.http.VerifiedRecords;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses server-sent events into one user's [LiveEvent]s, and verifies the signatures of the
/// records in them.
public final class LiveEventReader {

  private static final Pattern CURSOR = Pattern.compile("[A-Za-z0-9._-]{1,256}");

  private final Address self;

  LiveEventReader(Address self) {
    this.self = self;
  }

  /// Whether a text has the syntax of a cursor, so that it is safe in a query.
  public static boolean isCursor(String text) {
    return CURSOR.matcher(text).matches();
  }

  /// Whether an event is the regular end of a long poll.
  static boolean endsPoll(SseParser.Event event) {
    try {
      return event.type().equals("end") && "poll".equals(data(event).getValue("reason"));
    } catch (RuntimeException malformed) {
      // The response then counts as a lost connection.
      return false;
    }
  }

  /// Parses and verifies events, skipping those of unknown types.
  List<LiveEvent> read(List<SseParser.Event> events) {
    return events.stream().map(this::read).filter(Objects::nonNull).toList();
  }

  private @Nullable LiveEvent read(SseParser.Event event) {
    try {
      return switch (event.type()) {
        case "message" -> message(cursor(event), VerifiedRecords.message(data(event)));
        case "member" -> groupChange(cursor(event), data(event));
        case "read" -> readPosition(cursor(event), data(event));
        case "identity" ->
            new NewIdentityImpl(cursor(event), VerifiedRecords.identity(data(event)));
        case Signal.KIND -> typing(cursor(event), VerifiedRecords.signal(data(event)));
        case "ready" -> new ReadyImpl(cursor(event));
        case "resync" -> new ResyncImpl(cursor(event), data(event).getString("reason", ""));
        default -> null;
      };
    } catch (RuntimeException e) {
      return new RejectedImpl(cursor(event), event.type(), String.valueOf(e.getMessage()));
    }
  }

  /// Parses the JSON data of an event. Call it only for known types, since others need not contain
  /// JSON.
  private static JsonObject data(SseParser.Event event) {
    return (JsonObject) HttpTransport.JSON.fromString(event.data());
  }

  private static String cursor(SseParser.Event event) {
    if (!isCursor(event.id())) {
      throw new UntrustedResponseException("an event has no valid id");
    }
    return event.id();
  }

  private NewMessage message(String cursor, Message message) {
    Recipient chat =
        message.kind() == ChatKind.DM
            ? partner(message.author(), requireNonNull(message.peer()))
            : new Recipient.Group(message.chat());
    return new NewMessageImpl(cursor, chat, message.author().equals(self), message);
  }

  /// Converts a typing indicator, dropping the user's own.
  private @Nullable Typing typing(String cursor, Signal signal) {
    Address author = signal.author();
    Recipient chat =
        signal.peer() == null ? new Recipient.Group(signal.chat()) : partner(author, signal.peer());
    return author.equals(self)
        ? null
        : new TypingImpl(cursor, chat, author, signal.signed().originTs());
  }

  /// The other user of a dialog, from this user's point of view.
  ///
  /// @param peer the other user from the author's point of view
  private Recipient partner(Address author, Address peer) {
    if (!author.equals(self) && !peer.equals(self)) {
      throw new MalformedException("chat_id", "is that of others");
    }
    return new Recipient.Peer(author.equals(self) ? peer : author);
  }

  private static GroupChange groupChange(String cursor, JsonObject data) {
    MemberOp op = VerifiedRecords.op(data, JsonFields.hash(data, "chat_id"));
    String standing = data.getString("standing");
    Role role = standing == null ? null : JsonFields.constant(Role.class, standing, "standing");
    return new GroupChangeImpl(cursor, op, role);
  }

  private ReadPosition readPosition(String cursor, JsonObject data) {
    Hash id = JsonFields.hash(data, "chat_id");
    Address reader = Address.parse(JsonFields.text(data, "author"));
    Recipient chat =
        JsonFields.kind(data) == ChatKind.DM
            ? partner(reader, Address.parse(JsonFields.text(data, "peer")))
            : new Recipient.Group(id);
    if (!chat.chat(self).equals(id)) {
      throw new MalformedException("chat_id", "does not derive from the two users");
    }
    long position = Hlc.parse(JsonFields.text(data, "position"), "position");
    long hlc = Hlc.parse(JsonFields.text(data, "hlc"), "hlc");
    return new ReadPositionImpl(cursor, chat, reader, position, Hlc.physicalMs(hlc));
  }
}
