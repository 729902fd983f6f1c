package dev.parley.cli.chat.screen;

import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.network.Colleague;
import java.util.List;

/**
 * Conversations or messages to choose from.
 *
 * @param chosen the index of the line on which the cursor is
 */
record Choice(List<Line> lines, int chosen) {

  static final Choice NONE = new Choice(List.of(), 0);

  /**
   * One result.
   *
   * @param chat null for a colleague with whom the user has no conversation yet
   * @param message the message that was found, null for the conversation
   * @param colleague null unless {@code chat} is
   */
  record Line(Chat chat, ChatMessage message, Colleague colleague) {}

  Choice {
    lines = List.copyOf(lines);
  }

  Choice move(int step) {
    return lines.isEmpty() ? this : new Choice(lines, Math.floorMod(chosen + step, lines.size()));
  }
}
