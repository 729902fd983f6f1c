package dev.parley.cli.screen;

import dev.parley.protocol.Address;
import java.util.List;

/** What the screen shows. For use by one thread. */
final class ChatModel {

  /** What typed text is for. */
  enum Mode {
    WRITE,
    JUMP,
    SEARCH
  }

  /** Whether messages come. */
  enum Connection {
    CONNECTING("Connecting…"),
    LIVE("Connected."),
    OFFLINE("Offline. You can read and write; it is sent later.");

    final String text;

    Connection(String text) {
      this.text = text;
    }
  }

  final Address self;
  final Names names;
  final Blocked blocked;
  final ChatList chats;

  /** What is typed while no conversation is open, or to find one. */
  final InputLine question = new InputLine();

  Mode mode = Mode.WRITE;

  /** What the question has found. */
  Choice choice = Choice.NONE;

  Connection connection = Connection.CONNECTING;

  /** When each other node was known to hold the same messages as this one. */
  List<Long> equalSince = List.of();

  /** Lines that a command has printed, in place of the conversation; empty for none. */
  List<String> page = List.of();

  /** How many of them are above the window. */
  int pageTop;

  /** A line about what went wrong or was done, until the next key; empty for none. */
  String notice = "";

  ChatModel(Address self, Blocked blocked) {
    this.self = self;
    this.blocked = blocked;
    this.chats = new ChatList(blocked);
    this.names = new Names(self);
  }

  /** The line that is being edited. */
  InputLine input() {
    return mode == Mode.WRITE && chats.open() != null ? chats.open().input : question;
  }

  /** Whether messages can be seen now. */
  boolean showsMessages() {
    return chats.open() != null && page.isEmpty() && mode == Mode.WRITE;
  }
}
