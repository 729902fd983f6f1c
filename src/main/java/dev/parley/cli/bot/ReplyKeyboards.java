package dev.parley.cli.bot;

import static dev.parley.client.Procedures.await;

import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatPage;
import dev.parley.client.content.Keyboard;
import dev.parley.client.content.Markup;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.List;

/// Keeps a delete from bringing an earlier reply keyboard back. Clients show that of the bot's
/// newest remaining text, whereas Telegram's bots often remove a keyboard with a text that they
/// delete at once. The methods block.
final class ReplyKeyboards {

  static final Keyboard REMOVAL = new Keyboard(Keyboard.Kind.REPLY, List.of());

  private static final int PAGE = 100;

  private final ChatClientImpl client;

  ReplyKeyboards(ChatClientImpl client) {
    this.client = client;
  }

  /// If the keyboard of a text is in force, edits the previous keyboard into a removal, which hides
  /// all earlier ones. Idempotent.
  void beforeDelete(Recipient chat, Hash id) {
    if (await(client.knownRecord(chat, id)).filter(ReplyKeyboards::hasOwnKeyboard).isEmpty()) {
      return;
    }
    List<ChatMessage> newest = newestTwo(chat);
    if (newest.size() < 2 || !newest.get(0).id().equals(id)) {
      return;
    }
    ChatMessage previous = newest.get(1);
    Markup markup = previous.content().markup();
    if (!REMOVAL.equals(Keyboard.in(markup))) {
      await(client.edit(chat, previous.id(), previous.text(), Keyboard.set(markup, REMOVAL)));
    }
  }

  /// Returns the bot's last two texts that set or remove a reply keyboard, newest first.
  private List<ChatMessage> newestTwo(Recipient chat) {
    List<ChatMessage> found = new ArrayList<>();
    String cursor = null;
    do {
      MessageFilter filter = MessageFilter.latest(PAGE).next(cursor);
      ChatPage page = await(client.search("", chat, client.address(), filter));
      page.messages().stream().filter(ReplyKeyboards::hasOwnKeyboard).forEach(found::add);
      cursor = page.next();
    } while (cursor != null && found.size() < 2);
    return found.subList(0, Math.min(2, found.size()));
  }

  private static boolean hasOwnKeyboard(ChatMessage message) {
    Keyboard keyboard = Keyboard.in(message.content().markup());
    return message.own() && keyboard != null && keyboard.kind() != Keyboard.Kind.INLINE;
  }
}
