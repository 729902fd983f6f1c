package dev.parley.client;

import dev.parley.base.MalformedException;
import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.SignedMessage;
import java.net.URI;
import java.util.Objects;

/// The recipient of a message: a user, or a group or channel.
@Stable
public sealed interface Recipient {

  /// One other user.
  record Peer(Address address) implements Recipient {
    @Override
    public String path() {
      return "/dialogs/" + address;
    }

    @Override
    public Hash chat(Address self) {
      return Ids.dmChat(self, address);
    }

    @Override
    public String toString() {
      return address.toString();
    }
  }

  /// The members of a group or channel.
  record Group(Hash chat) implements Recipient {
    @Override
    public String path() {
      return "/groups/" + chat;
    }

    @Override
    public Hash chat(Address self) {
      return chat;
    }

    @Override
    public String toString() {
      return chat.toString();
    }
  }

  /// Returns the path prefix of the recipient's endpoints.
  String path();

  /// Returns the chat that `self` has with the recipient.
  Hash chat(Address self);

  /// Returns a link that opens this chat in the web client: the group for its members, or the
  /// dialog with the user. The link admits nobody, and its fragment never reaches a server.
  ///
  /// @param page the URL of the web client, such as `https://example.org/chat/` or `/chat/`
  default URI link(URI page) {
    return page.resolve("#chat=" + this);
  }

  /// Returns the chat of a message from the viewpoint of `self`: the group, or the other user.
  static Recipient of(SignedMessage message, Address self) {
    if (message.kind() != ChatKind.DM) {
      return new Group(message.chat());
    }
    return new Peer(
        message.author().equals(self) ? Objects.requireNonNull(message.peer()) : message.author());
  }

  /// Parses a user's address or the chat id of a group or channel.
  static Recipient parse(String text) {
    try {
      return text.startsWith("0x") ? new Peer(Address.parse(text)) : new Group(Hash.parse(text));
    } catch (MalformedException _) {
      throw new MalformedException(
          "recipient", "must be an address (0x and 40 hex digits) or a chat id (64 hex digits)");
    }
  }
}
