package dev.parley.node.http.roster;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.Conversation;
import dev.parley.node.bus.ConversationsPage;
import dev.parley.node.bus.MessagesPage;
import dev.parley.node.bus.Outcome;
import dev.parley.node.http.api.MessageBody;
import dev.parley.node.http.api.MessagesApi;
import dev.parley.node.http.api.UsersApi;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.SmallBody;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Message;
import java.util.List;

/// Lets a member link a device at a private node. `POST /guests` opens a mailbox for an address.
/// Keys outside the roster can then write and read dialogs with that address by the usual requests,
/// which are served from [GuestMailboxes] and not from the store.
public final class GuestsApi {

  /// The type of the messages that transfer keys.
  private static final int TYPE = 9;

  private final GuestMailboxes guests;

  public GuestsApi(GuestMailboxes guests) {
    this.guests = guests;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.GUESTS, this::open);
  }

  private void open(AuthenticatedCall call) {
    call.validateQuery();
    Address address;
    try {
      address = Address.parse(SmallBody.text(call, "address"));
    } catch (MalformedException malformed) {
      throw HttpError.invalid("address", malformed.reason());
    }
    if (!guests.open(address, call.user())) {
      throw HttpError.because(ErrorCode.OVERLOADED, "too many devices are being linked: try again");
    }
    JsonWriter json = new JsonWriter(64).object().field("address", address).end();
    call.then(guests.share(address), _ -> call.answer(200, json));
  }

  /// Serves the call of a key outside the roster. False if it concerns no mailbox.
  boolean serve(AuthenticatedCall call) {
    Address user = call.user();
    if (call.endpoint() == Endpoint.CONVERSATIONS) {
      return list(call, user);
    }
    if (call.endpoint() != Endpoint.READ_DIALOG && call.endpoint() != Endpoint.SEND_TO_DIALOG) {
      return false;
    }
    Address peer;
    try {
      peer = Address.parse(call.requireParameter());
    } catch (MalformedException malformed) {
      return false;
    }
    Address mailbox = guests.messages(user) != null ? user : peer;
    List<Message> held = guests.messages(mailbox);
    if (held == null) {
      return false;
    }
    if (call.endpoint() == Endpoint.SEND_TO_DIALOG) {
      return send(call, mailbox, peer);
    }
    Hash chat = Ids.dmChat(user, peer);
    List<Message> dialog = held.stream().filter(one -> one.chat().equals(chat)).toList();
    call.answer(200, MessagesApi.json(new MessagesPage(dialog, null, null)));
    return true;
  }

  private boolean list(AuthenticatedCall call, Address user) {
    List<Message> held = guests.messages(user);
    if (held == null) {
      return false;
    }
    List<Conversation> dialogs =
        held.stream()
            .map(one -> one.author().equals(user) ? one.peer() : one.author())
            .distinct()
            .map(peer -> dialog(user, peer))
            .toList();
    call.answer(200, UsersApi.json(new ConversationsPage(dialogs, null)));
    return true;
  }

  private static Conversation dialog(Address user, Address peer) {
    return new Conversation(
        Ids.dmChat(user, peer), ChatKind.DM, peer, "", false, null, 0, false, 0, null);
  }

  private boolean send(AuthenticatedCall call, Address mailbox, Address peer) {
    MessageBody body = MessageBody.ofMessage(call.body());
    if (body.type() != TYPE || !body.text().isEmpty() || !body.directive().isNone()) {
      return false;
    }
    if (!call.credentials().isFresh()) {
      throw call.credentials().stale();
    }
    long hlc = Hlc.of(call.credentials().receivedMs(), 0);
    Message message =
        Message.dialog(peer, TYPE, "", body.control(), call.credentials().toSigned().withHlc(hlc));
    if (!guests.add(mailbox, message)) {
      throw HttpError.because(ErrorCode.TOO_LARGE, "the mailbox of this device code is full");
    }
    JsonWriter json = new JsonWriter(320).object();
    MessagesApi.sent(message).accept(json, Outcome.stored(message.key(), hlc));
    call.then(guests.share(mailbox), _ -> call.answer(202, json.field("status", "accepted").end()));
    return true;
  }
}
