package dev.parley.node.http.api;

import dev.parley.node.bus.Conditions;
import dev.parley.node.bus.MessageRange;
import dev.parley.node.bus.MessagesPage;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Candidate;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.MessageCursor;
import dev.parley.node.http.server.HttpCall;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The endpoints for the messages and read positions of dialogs, groups and channels.
///
/// A client's message enters the node here: the parser builds the record from the request. Once its
/// signature is verified, the handler checks its preconditions, and passes it to [RecordSubmitter].
/// Runs on an HTTP event loop.
public final class MessagesApi {

  /// The size limit of a message page. Without it, 500 messages could reach 64 MiB and block the
  /// event loop.
  private static final int MAX_PAGE_BYTES = 1024 * 1024;

  private final ReaderClient reader;
  private final RecordSubmitter submitter;
  private final GroupKindCache groupKinds;

  public MessagesApi(ReaderClient reader, RecordSubmitter submitter, GroupKindCache groupKinds) {
    this.reader = reader;
    this.submitter = submitter;
    this.groupKinds = groupKinds;
  }

  public void addTo(Handlers handlers) {
    handlers.onRecord(
        Endpoint.SEND_TO_DIALOG,
        (request, signed) -> toDialog(request, signed, MessageBody::ofMessage));
    handlers.onRecord(
        Endpoint.CONTROL_DIALOG,
        (request, signed) -> toDialog(request, signed, MessageBody::ofControl));
    handlers.onRecord(
        Endpoint.SEND_TO_GROUP,
        (request, signed) -> toGroup(request, signed, MessageBody::ofMessage));
    handlers.onRecord(
        Endpoint.CONTROL_GROUP,
        (request, signed) -> toGroup(request, signed, MessageBody::ofControl));
    handlers.onRequest(Endpoint.READ_DIALOG, this::readDialog);
    handlers.onRequest(Endpoint.READ_GROUP, this::readGroup);
    handlers.onRecord(Endpoint.MARK_DIALOG, this::markDialog);
    handlers.onRecord(Endpoint.MARK_GROUP, this::markGroup);
  }

  private Stream<Candidate> toDialog(
      HttpCall request, Signed signed, Function<byte[], MessageBody> parser) {
    Address peer = request.addressParameter("peer");
    MessageBody body = parser.apply(request.body());
    Message message = body.toDialog(peer, signed);
    return Stream.of(Candidate.of(message, call -> submit(call, message, body.conditions())));
  }

  private Stream<Candidate> toGroup(
      HttpCall request, Signed signed, Function<byte[], MessageBody> parser) {
    Hash chat = request.chatParameter();
    MessageBody body = parser.apply(request.body());
    return groupKinds.candidates(
        chat,
        GroupKindCache.WITH_MESSAGES,
        kind -> body.toGroup(chat, kind, signed),
        (call, message) -> submit(call, message, body.conditions()));
  }

  /// Submits a message if its conditions hold.
  private void submit(AuthenticatedCall call, Message message, @Nullable Conditions conditions) {
    Runnable submit = () -> submitter.submit(call, message, sent(message));
    // Skip the preconditions of a stale request: it stores nothing, and may be a replay by anybody
    // who has seen the record.
    if (conditions == null || !call.credentials().isFresh()) {
      submit.run();
      return;
    }
    boolean inDialog = message.kind() == ChatKind.DM;
    call.then(
        reader.ask(
            new Conditions.Check(
                message.key(), message.author(), message.chat(), inDialog, conditions)),
        changed -> {
          if (!changed.parts().isEmpty()) {
            throw HttpError.movedOn(changed.parts());
          }
          submit.run();
        });
  }

  /// Writes the fields of the response to a send.
  public static BiConsumer<JsonWriter, Outcome> sent(Message message) {
    return (json, outcome) -> {
      json.field("msg_id", message.key()).field("chat_id", message.chat());
      json.field("ts", message.signed().originTs());
      json.name("hlc").decimal(outcome.hlc());
    };
  }

  private void readDialog(AuthenticatedCall call) {
    Address peer = call.addressParameter("peer");
    read(call, Ids.dmChat(call.user(), peer), peer);
  }

  private void readGroup(AuthenticatedCall call) {
    read(call, call.chatParameter(), null);
  }

  private void read(AuthenticatedCall call, Hash chat, @Nullable Address peer) {
    MessageRange range = call.query().range();
    Address addressee = call.query().address("to");
    call.then(
        reader.ask(new Query.Messages(call.user(), chat, peer, range, addressee)),
        page -> call.answer(200, json(page)));
  }

  public static JsonWriter json(MessagesPage page) {
    JsonWriter json = new JsonWriter(expectedSize(page));
    json.object().name("messages").array();
    Bytes next = page.next();
    int written = 0;
    for (Message message : page.messages()) {
      ApiJson.writeMessage(json, message);
      written++;
      if (json.size() > MAX_PAGE_BYTES && written < page.messages().size()) {
        next = cursor(message);
        break;
      }
    }
    json.endArray();
    ApiJson.writePosition(json, "peer_read", page.peerRead());
    json.name("next");
    return (next == null ? json.nullValue() : json.string(MessageCursor.format(next))).end();
  }

  /// Estimates a page's JSON size, slightly high, so that the buffer need not grow.
  private static int expectedSize(MessagesPage page) {
    int size = 64;
    for (Message message : page.messages()) {
      size += 640 + message.textUtf8().length + 4 * message.control().length() / 3;
    }
    return size;
  }

  private static Bytes cursor(Message message) {
    ByteBuffer cursor = ByteBuffer.allocate(MessageRange.CURSOR_LENGTH);
    cursor.putLong(message.hlc()).put(message.key().view(), 0, 4);
    return Bytes.of(cursor.array());
  }

  private Stream<Candidate> markDialog(HttpCall request, Signed signed) {
    Hash chat = Ids.dmChat(signed.author(), request.addressParameter("peer"));
    ReadMark mark = ReadMark.of(chat, position(request.body()), signed);
    return Stream.of(Candidate.of(mark, call -> mark(call, mark)));
  }

  private Stream<Candidate> markGroup(HttpCall request, Signed signed) {
    Hash chat = request.chatParameter();
    ReadMark mark = ReadMark.of(chat, position(request.body()), signed);
    return Stream.of(
        Candidate.of(mark, call -> groupKinds.requireMessages(call, chat, () -> mark(call, mark))));
  }

  private void mark(AuthenticatedCall call, ReadMark mark) {
    submitter.store(
        call,
        mark,
        outcome -> {
          if (outcome.status() == Outcome.Status.KNOWN) {
            call.then(
                reader.record(Domain.READS, mark.key()),
                held -> answer(call, outcome, held instanceof ReadMark stored ? stored : mark));
          } else {
            answer(call, outcome, mark);
          }
        });
  }

  private void answer(AuthenticatedCall call, Outcome outcome, ReadMark stored) {
    submitter.answer(
        call, stored, outcome, json -> json.name("position").decimal(stored.position()));
  }

  static long position(byte[] body) {
    Long position = null;
    try (JsonReader in = JsonReader.open(body, HttpError::invalid)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        if (!field.equals("position")) {
          throw in.unknown();
        }
        position = in.decimal();
      }
      return in.required(position, "position");
    }
  }
}
