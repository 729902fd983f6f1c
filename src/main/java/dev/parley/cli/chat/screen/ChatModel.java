package dev.parley.cli.chat.screen;

import dev.parley.protocol.Address;
import java.util.List;

/** What the screen shows. For use by one thread. */
final class ChatModel {

  /** The purpose of the input line. */
  enum Mode {
    WRITE,
    JUMP,
    SEARCH
  }

  /** The state of the connection to the node. */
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

  /** The input line for searches and jumps, also used while no conversation is open. */
  final InputLine question = new InputLine();

  Mode mode = Mode.WRITE;

  /** The results of the search or jump. */
  Choice choice = Choice.NONE;

  Connection connection = Connection.CONNECTING;

  /** For each other node, the time up to which it is known to have the same messages. */
  List<Long> equalSince = List.of();

  /** The output of a command, shown instead of the conversation; empty for none. */
  List<String> page = List.of();

  /** The number of output lines that are scrolled out above the window. */
  int pageTop;

  /** An error or status message, shown until the next key press; empty for none. */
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

  /** Whether the messages of a conversation are visible now. */
  boolean showsMessages() {
    return chats.open() != null && page.isEmpty() && mode == Mode.WRITE;
  }
}
