package dev.parley.node.http.api;

import dev.parley.node.bus.Conditions;
import dev.parley.node.bus.MessageRange;
import dev.parley.node.bus.MessagesPage;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.http.authentication.Authenticator;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.JsonReader;
import dev.parley.node.http.request.MessageCursor;
import dev.parley.node.http.server.HttpCall;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints for the messages and read positions of dialogs, groups and channels.
 *
 * <p>A client's message enters the node here: the handler builds the record from the request,
 * authenticates it, checks its preconditions, and passes it to {@link RecordSubmitter}. Runs on an
 * HTTP event loop.
 */
public final class MessagesApi {

  /**
   * The size limit of a message page. Without it, 500 messages could reach 64 MiB and block the
   * event loop.
   */
  private static final int MAX_PAGE_BYTES = 1024 * 1024;

  private final Authenticator authenticator;
  private final ReaderClient reader;
  private final RecordSubmitter submitter;
  private final GroupKindCache groupKinds;

  public MessagesApi(
      Authenticator authenticator,
      ReaderClient reader,
      RecordSubmitter submitter,
      GroupKindCache groupKinds) {
    this.authenticator = authenticator;
    this.reader = reader;
    this.submitter = submitter;
    this.groupKinds = groupKinds;
  }

  public void addTo(Map<Endpoint, Consumer<HttpCall>> actions) {
    actions.put(Endpoint.SEND_TO_DIALOG, call -> toDialog(call, MessageBody::ofMessage));
    actions.put(Endpoint.CONTROL_DIALOG, call -> toDialog(call, MessageBody::ofControl));
    actions.put(Endpoint.SEND_TO_GROUP, call -> toGroup(call, MessageBody::ofMessage));
    actions.put(Endpoint.CONTROL_GROUP, call -> toGroup(call, MessageBody::ofControl));
    actions.put(Endpoint.READ_DIALOG, this::readDialog);
    actions.put(Endpoint.READ_GROUP, this::readGroup);
    actions.put(Endpoint.MARK_DIALOG, this::markDialog);
    actions.put(Endpoint.MARK_GROUP, this::markGroup);
  }

  private void toDialog(HttpCall call, Function<byte[], MessageBody> parser) {
    Address peer = call.addressParameter("peer");
    MessageBody body = parser.apply(call.body());
    Message message =
        Message.dialog(
            peer,
            body.type(),
            body.text(),
            body.control(),
            body.directive(),
            call.credentials().toSigned());
    authenticator.requireRecord(call, message);
    submit(call, message, body.conditions());
  }

  private void toGroup(HttpCall call, Function<byte[], MessageBody> parser) {
    Hash chat = call.chatParameter();
    MessageBody body = parser.apply(call.body());
    Signed signed = call.credentials().toSigned();
    groupKinds.verify(
        call,
        chat,
        GroupKindCache.WITH_MESSAGES,
        kind ->
            Message.group(
                chat, kind, body.type(), body.text(), body.control(), body.directive(), signed),
        message -> submit(call, message, body.conditions()));
  }

  /** Submits a verified message if its conditions hold. */
  private void submit(HttpCall call, Message message, @Nullable Conditions conditions) {
    Runnable submit = () -> submitter.submitVerified(call, message, sent(message));
    // Skip the preconditions of a stale request: it stores nothing, and may be a replay by anybody
    // who has seen the record.
    if (conditions == null || !call.credentials().isFresh()) {
      submit.run();
      return;
    }
    boolean inDialog = message.kind() == ChatKind.DM;
    call.then(
        reader.check(
            new Conditions.Check(
                message.key(), message.author(), message.chat(), inDialog, conditions)),
        changed -> {
          if (!changed.parts().isEmpty()) {
            throw HttpError.movedOn(changed.parts());
          }
          submit.run();
        });
  }

  /** Writes the fields of the response to a send. */
  public static BiConsumer<JsonWriter, Outcome> sent(Message message) {
    return (json, outcome) -> {
      json.field("msg_id", message.key()).field("chat_id", message.chat());
      json.field("ts", message.signed().originTs());
      json.name("hlc").decimal(outcome.hlc());
    };
  }

  private void readDialog(HttpCall call) {
    authenticator.requireRequest(call);
    read(call, dialog(call), call.addressParameter("peer"));
  }

  private void readGroup(HttpCall call) {
    authenticator.requireRequest(call);
    read(call, call.chatParameter(), null);
  }

  private void read(HttpCall call, Hash chat, @Nullable Address peer) {
    MessageRange range = call.query().range();
    Address addressee = call.query().address("to");
    call.then(
        reader.messages(
            new Query.Messages(call.credentials().user(), chat, peer, range, addressee)),
        page -> call.answer(200, json(page)));
  }

  public static JsonWriter json(MessagesPage page) {
    JsonWriter json = new JsonWriter(expectedSize(page));
    json.object().name("messages").array();
    Bytes next = page.next();
    int written = 0;
    for (Message message : page.messages()) {
      RecordJsonWriter.message(json, message);
      written++;
      if (json.size() > MAX_PAGE_BYTES && written < page.messages().size()) {
        next = cursor(message);
        break;
      }
    }
    json.endArray();
    RecordJsonWriter.read(json, "peer_read", page.peerRead());
    json.name("next");
    return (next == null ? json.nullValue() : json.string(MessageCursor.format(next))).end();
  }

  /** Estimates a page's JSON size, slightly high, so that the buffer need not grow. */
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

  private static Hash dialog(HttpCall call) {
    return Ids.dmChat(call.credentials().user(), call.addressParameter("peer"));
  }

  private void markDialog(HttpCall call) {
    mark(call, markOf(call, dialog(call)));
  }

  private void markGroup(HttpCall call) {
    ReadMark mark = markOf(call, call.chatParameter());
    groupKinds.requireMessages(call, mark.chat(), () -> mark(call, mark));
  }

  private ReadMark markOf(HttpCall call, Hash chat) {
    ReadMark mark = ReadMark.of(chat, position(call.body()), call.credentials().toSigned());
    authenticator.requireRecord(call, mark);
    return mark;
  }

  private void mark(HttpCall call, ReadMark mark) {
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

  private void answer(HttpCall call, Outcome outcome, ReadMark stored) {
    submitter.answer(
        call, stored, outcome, json -> json.name("position").decimal(stored.position()));
  }

  private static long position(byte[] body) {
    Long position = null;
    try (JsonReader in = JsonReader.open(body)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "position" -> position = in.decimal();
          default -> throw in.unknown();
        }
      }
      return in.required(position, "position");
    }
  }
}
