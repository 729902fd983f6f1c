package dev.parley.cli.chat.screen;

import dev.parley.client.chat.ChatMessage;
import dev.parley.protocol.Hash;

/**
 * What the screen remembers of a conversation: the typed text, the scroll position and the chosen
 * message.
 */
final class Pane {

  final InputLine input = new InputLine();

  /** The scroll position; null for the newest message. */
  ScrollPosition place;

  /** The message to scroll to once it is loaded, or null. */
  ChatMessage wanted;

  /** The id of the message that commands act on, or null. */
  Hash chosen;

  /** Whether keys act on the chosen message, instead of typing. */
  boolean isChoosing;

  /** Whether the next drawing has to scroll to the chosen message. */
  boolean revealsChosen;

  /** The text that a command has replaced in the input line; null if there is no such command. */
  private String draft;

  void choose(ChatMessage message) {
    chosen = message.id();
    isChoosing = true;
    revealsChosen = true;
  }

  /** Puts a command for a message into the input line, for the user to complete. */
  void prepare(ChatMessage message, String command) {
    choose(message);
    isChoosing = false;
    draft = draft == null ? input.text() : draft;
    input.replace(command);
  }

  /** Ends the choice, and brings back the text that the user was writing. */
  void release() {
    chosen = null;
    isChoosing = false;
    if (draft != null) {
      input.replace(draft);
      draft = null;
    }
  }

  /**
   * A scroll position.
   *
   * @param bottom the lowest visible message; it may have changed or disappeared since
   * @param hidden how many of its lines are below the window
   */
  record ScrollPosition(ChatMessage bottom, int hidden) {}
}
