package dev.parley.cli.chat.screen;

import dev.parley.client.chat.Entry;

/** What the screen remembers of a conversation: the typed text and the scroll position. */
final class Pane {

  final InputLine input = new InputLine();

  /** The scroll position; null for the newest message. */
  ScrollPosition place;

  /** The message to scroll to once it is loaded, or null. */
  Entry wanted;

  /**
   * A scroll position.
   *
   * @param bottom the lowest visible message
   * @param hidden how many of its lines are below the window
   */
  record ScrollPosition(Entry bottom, int hidden) {}
}
