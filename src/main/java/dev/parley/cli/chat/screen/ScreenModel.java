package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.interactive.InteractiveModel;
import dev.parley.cli.chat.text.FetchText;
import dev.parley.client.chat.BackgroundFetch;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Outgoing;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** The state of the screen around the conversations. For use by one thread. */
final class ScreenModel extends InteractiveModel {

  /** The purpose of the input line. */
  enum Mode {
    WRITE,
    JUMP,
    SEARCH
  }

  private static final List<String> KEYS =
      """
      Alt+A               next conversation with unread messages
      Alt+1 … Alt+9       a conversation by its number; Alt+↑ Alt+↓ the one above, below
      Ctrl+K              go to a conversation or a person by name
      Ctrl+F              search; from:NAME, from:me, in:NAME and in:here narrow it
      Ctrl+P              choose a message: react, reply, edit, delete, forward, go to its quote
      PgUp PgDn           read back and forth
      Tab                 complete a name, an @mention, a :reaction: or a command
      Alt+Enter           begin a new line in the message
      ↑                   bring back what you sent last
      Ctrl+L              draw the screen again
      Ctrl+C              clear the line; on an empty one, leave

      """
          .lines()
          .toList();

  final BackgroundFetch fetch;

  /** The input line for searches and jumps, also used while no conversation is open. */
  final InputLine question = new InputLine();

  Mode mode = Mode.WRITE;

  /** The results of the search or jump. */
  Choice choice = Choice.NONE;

  /** The output of a command, shown instead of the conversation; empty for none. */
  List<String> page = List.of();

  /** The number of output lines that are scrolled out above the window. */
  int pageTop;

  /** An error or status message, shown until the next key press; empty for none. */
  String notice = "";

  private final Map<Chat, Pane> panes = new WeakHashMap<>();
  private final Runnable bell;

  /**
   * @param marksRead whether to publish the user's read positions
   */
  ScreenModel(ChatClient client, Executor thread, boolean marksRead, Runnable bell) {
    super(client, thread, marksRead);
    this.fetch = new BackgroundFetch(core, period -> notice = FetchText.missing(period));
    this.bell = bell;
  }

  Pane pane(Chat chat) {
    return panes.computeIfAbsent(chat, any -> new Pane());
  }

  /** The line that is being edited. */
  InputLine input() {
    return mode == Mode.WRITE && chats.open() != null ? pane(chats.open()).input : question;
  }

  /** Whether the messages of a conversation are visible now. */
  boolean showsMessages() {
    return chats.open() != null && page.isEmpty() && mode == Mode.WRITE;
  }

  /** Whether keys act on a chosen message now. */
  boolean isChoosing() {
    return showsMessages() && pane(chats.open()).isChoosing;
  }

  boolean isMuted(Chat chat) {
    return chats.isMuted(chat);
  }

  @Override
  protected void tell(String text) {
    notice = text;
  }

  @Override
  protected void show(List<String> lines) {
    page = lines;
  }

  @Override
  protected List<String> help() {
    return Stream.concat(KEYS.stream(), super.help().stream()).toList();
  }

  @Override
  protected void offer(Chat chat, ChatMessage message, String command) {
    pane(chat).prepare(message, command);
  }

  @Override
  protected Optional<Hash> chosen(Chat chat) {
    return Optional.ofNullable(pane(chat).chosen);
  }

  /** The user confirms by running the command that this method has offered. */
  @Override
  protected boolean confirmDelete(Chat chat, ChatMessage message) {
    if (pane(chat).chosen != null && !pane(chat).isChoosing) {
      return true;
    }
    offer(chat, message, "/delete");
    notice = "Delete this message for everybody? Enter deletes it, Esc keeps it.";
    return false;
  }

  @Override
  protected void accepted(Chat chat) {
    // A command that waits for a confirmation has filled the line again.
    if (pane(chat).input.isEmpty()) {
      pane(chat).release();
    }
  }

  @Override
  protected void rejected(String line, String reason) {
    notice = reason;
    input().replace(line);
  }

  @Override
  public void open(Chat chat) {
    open(chat, null);
  }

  /** Opens a conversation at a message, and loads earlier pages until that is found. */
  void open(Chat chat, ChatMessage message) {
    pane(chat).place = null;
    pane(chat).wanted = message;
    core.open(chat);
    loaded(chat);
  }

  /** Also scrolls to the message. */
  @Override
  public boolean send(Chat chat, Outgoing message) {
    pane(chat).place = null;
    return core.send(chat, message);
  }

  @Override
  public void loaded(Chat chat) {
    super.loaded(chat);
    Pane pane = pane(chat);
    if (pane.wanted == null || !chat.isLoaded()) {
      return;
    }
    if (chat.hasEarlier() && chat.entries().lower(pane.wanted) == null) {
      core.loadEarlier(chat);
      return;
    }
    ChatMessage found = chat.entries().ceiling(pane.wanted);
    pane.place = found == null ? null : new Pane.ScrollPosition(found, 0);
    pane.wanted = null;
  }

  @Override
  public String escape(String text) {
    return Cells.visible(text);
  }

  @Override
  public boolean isReading(Chat open) {
    return showsMessages() && pane(open).place == null;
  }

  @Override
  public void unread(Chat chat) {
    if (!isMuted(chat)) {
      bell.run();
    }
  }

  @Override
  public void mentioned(Chat chat) {
    if (isMuted(chat)) {
      bell.run();
    }
  }

  @Override
  public void connected() {
    notice = "";
    fetch.connected();
    super.connected();
  }

  @Override
  public void removed(Chat open) {
    notice = "You are no longer in this group.";
  }

  /** Puts a refused message back into the input line, so that the user can edit it. */
  @Override
  public void refused(Chat chat, Outgoing message, Throwable failure) {
    if (pane(chat).input.isEmpty() && !message.forwarded()) {
      pane(chat).input.replace(message.text());
    }
    super.refused(chat, message, failure);
  }
}
