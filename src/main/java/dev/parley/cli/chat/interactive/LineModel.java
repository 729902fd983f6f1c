package dev.parley.cli.chat.interactive;

import dev.parley.base.BoundedMap;
import dev.parley.cli.chat.text.ContentText;
import dev.parley.cli.chat.text.GroupInfoText;
import dev.parley.cli.chat.text.MessageLines;
import dev.parley.cli.chat.text.Notices;
import dev.parley.cli.shell.LineConsole;
import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.Progress;
import dev.parley.client.LiveEvent.GroupChange;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatModel.Connection;
import dev.parley.client.content.Content;
import dev.parley.protocol.Address;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/** Prints what happens in the model, line after line. */
final class LineModel extends InteractiveModel {

  /** How many messages are printed when a chat is opened, unless more are unread. */
  private static final int RECALLED = 10;

  /** How long a message waits for the names in it. */
  private static final long NAMES_MS = 1_000;

  private static final int MAX_SAID = 256;
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");

  private final ModelThread thread;
  private final LineConsole console;
  private final Progress progress = new Progress(this::tell);

  /** What is printed once the model has loaded its names. */
  private final Queue<Runnable> waiting = new ArrayDeque<>();

  /** The notices since the last typed line. The model repeats some with each attempt. */
  private final Map<String, Boolean> said = new BoundedMap<>(MAX_SAID);

  private Connection shownConnection = Connection.CONNECTING;

  /** The chat that is printed when it is loaded, or null. */
  private Chat opening;

  private int recalled;

  LineModel(ChatClient client, ModelThread thread, LineConsole console, boolean marksRead) {
    super(client, thread, marksRead);
    this.thread = thread;
    this.console = console;
  }

  void greet() {
    long unread = chats.sorted().stream().filter(chat -> chat.unread() > 0).count();
    String conversations = unread == 1 ? "1 conversation" : unread + " conversations";
    print("You are " + self + ". /help shows what you can type.");
    print(unread == 0 ? "Nothing unread." : "Unread messages in " + conversations + ": /inbox");
  }

  /** Call it before a typed line runs, so that it gets its answer even if that is a repetition. */
  void typed() {
    said.clear();
  }

  /** Call it after the model has changed. */
  void update() {
    if (core.idle()) {
      printWaiting();
    }
    if (core.connection() != shownConnection) {
      shownConnection = core.connection();
      said.clear();
      tell(describeConnection());
    }
    if (chats.open() != null && shownConnection == Connection.LIVE) {
      chats
          .open()
          .lastOwn(self)
          .filter(last -> last.isPending() && !last.files().isEmpty() && !last.remark().isEmpty())
          .ifPresent(upload -> progress(upload.files().get(0).label() + ' ' + upload.remark()));
    }
  }

  @Override
  public String escape(String text) {
    return Printable.of(text);
  }

  @Override
  protected void tell(String text) {
    sayOnce("-- " + text);
  }

  @Override
  protected void warn(String text) {
    sayOnce("!! " + text);
  }

  @Override
  protected void progress(String text) {
    progress.show(() -> text);
  }

  @Override
  protected void show(List<String> lines) {
    lines.forEach(this::print);
  }

  @Override
  protected void offer(Chat chat, ChatMessage message, String command) {
    tell("Type it with your changes: " + command);
  }

  private void sayOnce(String line) {
    if (said.put(line, true) == null) {
      print(line);
    }
  }

  private void print(String line) {
    console.show(Printable.of(line));
  }

  private void afterNames(Runnable print) {
    if (waiting.isEmpty()) {
      thread.schedule(this::printWaiting, NAMES_MS);
    }
    waiting.add(print);
  }

  private void printWaiting() {
    while (!waiting.isEmpty()) {
      try {
        waiting.remove().run();
      } catch (RuntimeException e) {
        failed(e);
      }
    }
  }

  /** Nothing shows where a line goes, so it must not go to the previous conversation by mistake. */
  @Override
  protected void leaving() {
    core.closeChat();
  }

  @Override
  public void open(Chat chat) {
    opening = chat;
    recalled = Math.max(RECALLED, chat.unread());
    super.open(chat);
  }

  @Override
  public void loaded(Chat chat) {
    super.loaded(chat);
    if (chat == opening) {
      opening = null;
      afterNames(() -> printLatest(chat));
    }
  }

  private void printLatest(Chat chat) {
    print("-- Writing to " + names.of(chat) + ", " + chat.recipient());
    if (chats.isBlocked(chat)) {
      print(Notices.hidden(chat.recipient(), "/unblock"));
    }
    GroupInfoText.description(chat.description()).forEach(console::show);
    List<ChatMessage> all = List.copyOf(chat.entries());
    int from = Math.max(0, all.size() - recalled);
    lines(chat)
        .page(
            all.subList(from, all.size()),
            from > 0 || chat.hasEarlier(),
            entry -> chat.isPinned(entry) ? GroupInfoText.PINNED : "",
            own -> own.isPending() ? Optional.empty() : core.receipt(chat, own))
        .forEach(console::show);
  }

  private MessageLines lines(Chat chat) {
    return new MessageLines(self, TIME, names::of, entry -> saveCommand(chat, entry));
  }

  @Override
  public void applied(ChatEvent event) {
    super.applied(event);
    if (event instanceof ChatEvent.Received it) {
      arrived(it.message());
    } else if (event instanceof ChatEvent.Decrypted it) {
      arrived(it.message());
    } else if (event instanceof ChatEvent.Changed it) {
      afterNames(() -> printChange(it.change()));
    } else if (event instanceof ChatEvent.Other it && it.event() instanceof GroupChange change) {
      changed(change);
    }
  }

  /** The user's own messages are printed only if there is more to say than what was typed. */
  private void arrived(ChatMessage message) {
    ChatMessage entry = message;
    if (!message.own() || !entry.files().isEmpty() || !entry.remark().isEmpty()) {
      chats.find(message.chat()).ifPresent(chat -> afterNames(() -> printArrived(chat, entry)));
    }
  }

  private void printArrived(Chat chat, ChatMessage entry) {
    // One call, so that nothing comes between a quote and its reply.
    console.show(String.join("\n", lines(chat).of(label(chat, entry.author()), entry)));
    if (entry.content() instanceof Content.Moved moved) {
      print("Do you want to follow? Then type /to " + moved.chat());
    }
  }

  private void changed(GroupChange change) {
    if (change.standing() == null && !change.isOfNetwork() && change.op().target().equals(self)) {
      afterNames(() -> tell("You are no longer in the group " + change.op().chat()));
      return;
    }
    Recipient group = new Recipient.Group(change.op().chat());
    core.use(
        core.client().update(change),
        found ->
            found.ifPresent(
                update -> afterNames(() -> printIn(group, update.actor(), describe(update)))));
  }

  private void printChange(ChatMessage change) {
    printIn(change.chat(), change.author(), ContentText.change(change, names::of));
  }

  private void printIn(Recipient chat, Address author, String text) {
    print("-- " + chats.find(chat).map(found -> label(found, author)).orElse("") + text);
  }

  /** Names the group, and marks a stranger, who could have taken a friend's name. */
  private String label(Chat chat, Address author) {
    String title = chat.recipient() instanceof Recipient.Group ? '[' + names.of(chat) + "] " : "";
    return chat.isRequest() && !author.equals(self) ? "Message request: " + title : title;
  }
}
