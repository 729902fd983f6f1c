package dev.parley.cli.chat;

import static dev.parley.cli.shell.Await.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.ParleyException;
import dev.parley.base.failure.FailureText;
import dev.parley.cli.chat.text.ContentText;
import dev.parley.cli.chat.text.ListedGroupText;
import dev.parley.cli.chat.text.Notices;
import dev.parley.cli.shell.BlockingEvents;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.LineConsole;
import dev.parley.cli.shell.Printable;
import dev.parley.client.ConversationPage;
import dev.parley.client.LiveEvent;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatPage;
import dev.parley.client.chat.Outbox;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.chat.ReadResult;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileUpload;
import dev.parley.client.network.GroupListing;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The interactive `parley chat`, and an example of the library's public API. The console's thread
/// handles typed lines, and a second thread prints the client's events. The event stream reconnects
/// by itself, and the [Outbox] keeps typed texts until a node has them.
final class LineChat implements Outbox.Listener {

  static final List<String> COMMANDS =
      List.of("/chats", "/open", "/more", "/reply", "/file", "/save", "/cancel", "/help", "/quit");

  private static final String HELP =
      """
      /chats                list your chats
      /open NAME            open the chat with a person or a group
      /more                 show earlier messages
      /reply ID TEXT        answer the message whose line begins with ID
      /file PATH            send a file
      /save [ID [FOLDER]]   save the files of a message, by default the latest
      /cancel               take back what waits to be sent in this chat
      /quit                 leave
      Any other line is sent to the open chat. To send a leading /, type //.\
      """;

  private static final int PAGE_SIZE = 20;
  private static final int MAX_CHATS = 500;
  private static final long EXIT_TIMEOUT_SECONDS = 5;

  private final ChatClient client;
  private final LineConsole console;
  private final ChatFormat format;
  private final BooleanSupplier sendsReceipts;
  private final Supplier<Future<List<GroupListing>>> autoJoin;
  private final Outbox outbox;

  /// The outbox entries whose delay has been reported.
  private final Set<Hash> delayed = ConcurrentHashMap.newKeySet();

  /// The chats whose new messages have been announced since they were last open.
  private final Set<Recipient> announced = new HashSet<>();

  /// The open chat and its last printed page.
  private @Nullable Recipient openChat;

  private @Nullable ChatPage page;

  private Future<?> downloads = Future.succeededFuture();
  private volatile Future<?> receipts = Future.succeededFuture();
  private boolean isOffline;
  private volatile boolean hasFailed;

  /// @param autoJoin joins the groups for everyone that the user is not in yet
  LineChat(
      ChatClient client,
      LineConsole console,
      ChatFormat format,
      BooleanSupplier sendsReceipts,
      Supplier<Future<List<GroupListing>>> autoJoin) {
    this.autoJoin = autoJoin;
    this.client = client;
    this.console = console;
    this.format = format;
    this.sendsReceipts = sendsReceipts;
    this.outbox = Outbox.create(client, this);
  }

  /// Runs until the user quits, and returns the exit code.
  int run() throws InterruptedException {
    try (BlockingEvents events = new BlockingEvents(client.events())) {
      // Waits for the first event, after which the stream misses no message.
      ChatEvent first = events.next();
      notice("You are " + client.address() + ". Type /open NAME to chat, or /help.");
      handle(first);
      await(outbox.start());
      execute("/chats");
      Thread printer = new Thread(() -> printAll(events), "events");
      printer.setDaemon(true);
      printer.start();
      try {
        return finish(console.processLines(this::execute));
      } finally {
        printer.interrupt();
      }
    }
  }

  /// Waits for pending transfers, and reports unsent messages. A script exits with an error if any
  /// of its lines has failed.
  private int finish(int exitCode) {
    Future<?> transfers = Future.join(outbox.flush(), downloads, receipts);
    await(
        (console.isInteractive()
                ? transfers.timeout(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                : transfers)
            .otherwiseEmpty());
    if (!downloads.isComplete()) {
      error("A file is not saved yet. The next /save resumes it.");
    }
    List<Outbox.Entry> unsent = await(outbox.entries());
    unsent.forEach(
        entry -> error("Not sent yet: " + quote(entry) + ". The next `parley chat` sends it."));
    boolean isFailure = !unsent.isEmpty() || hasFailed && !console.isInteractive();
    return exitCode == 0 && isFailure ? 1 : exitCode;
  }

  private void execute(String line) {
    try {
      if (line.contains("\n")) {
        // Sends a multi-line paste as a text, even if it starts with a slash.
        send(line, null);
      } else if (line.startsWith("//")) {
        send(line.substring(1), null);
      } else if (line.startsWith("/")) {
        execute(firstWord(line), afterFirstWord(line));
      } else if (!line.isEmpty()) {
        send(line, null);
      }
    } catch (RuntimeException e) {
      error(
          (line.startsWith("/") ? "Failed: " : "Not sent: ")
              + Printable.quoted(line)
              + ": "
              + Notices.of(e));
    }
  }

  private void execute(String command, String argument) {
    switch (command) {
      case "/chats" -> listChats();
      case "/open" -> open(argument);
      case "/more" -> showEarlier();
      case "/reply" -> send(afterFirstWord(argument), messages().wholeId(firstWord(argument)));
      case "/file" -> sendFile(argument);
      case "/save" -> save(messages().file(firstWord(argument)), path(afterFirstWord(argument)));
      case "/cancel" -> cancel();
      case "/help" -> HELP.lines().forEach(console::show);
      default -> {
        closeChat();
        throw new Failure("unknown command; see /help");
      }
    }
  }

  private void listChats() {
    ConversationPage list = await(client.conversations(MAX_CHATS, null)).page();
    format.chats(list.conversations()).forEach(console::show);
    if (list.conversations().isEmpty()) {
      notice("You have no chats yet.");
    } else if (list.next() != null) {
      notice("`parley chat inbox` lists the older chats.");
    }
  }

  private synchronized void open(String name) {
    closeChat();
    openChat = await(client.findChat(unquoted(name)));
    announced.remove(openChat);
    notice("Writing to " + format.title(openChat) + '.');
    showPage(null);
    format.newReaders(openChat).forEach(this::notice);
    format.warnings(openChat).forEach(this::notice);
    markRead(requireNonNull(page).readPosition());
  }

  /// Closes the open chat, so that after a mistyped command or name the next line is not sent to
  /// the wrong chat.
  private synchronized void closeChat() {
    if (openChat != null) {
      notice("Closed the chat.");
    }
    openChat = null;
    page = null;
  }

  private synchronized void showEarlier() {
    if (page != null && page.next() == null) {
      notice("There are no earlier messages.");
    } else {
      showPage(page == null ? null : page.next());
    }
  }

  private void showPage(@Nullable String cursor) {
    ReadResult<ChatPage> answer =
        await(client.messages(requireOpenChat(), MessageFilter.latest(PAGE_SIZE).next(cursor)));
    page = answer.page();
    if (page.next() != null) {
      notice("/more shows earlier messages.");
    }
    format.withIds(page).forEach(console::show);
    ChatFormat.warning(answer).ifPresent(this::notice);
  }

  private void send(String text, @Nullable Hash replyTo) {
    Recipient chat = requireOpenChat();
    Markup markup = MarkupOption.parse(client, chat, text, this::notice);
    await(outbox.add(chat, Outgoing.of(text).withReplyTo(replyTo).withMarkup(markup)));
  }

  private void sendFile(String name) {
    if (name.isEmpty()) {
      throw new Failure("name the file to send");
    }
    try {
      Recipient chat = requireOpenChat();
      FileUpload file = FileUpload.of(path(name));
      notice("Sending " + file.file().label() + '.');
      await(outbox.add(chat, Outgoing.of("").withFile(file)));
    } catch (IOException e) {
      throw new Failure(FailureText.of(e), e);
    }
  }

  /// Downloads in the background, so that the user can go on typing.
  private void save(ChatMessage message, Path directory) {
    for (FileDownload file : message.downloads()) {
      downloads =
          downloads
              .transform(_ -> client.save(file, directory))
              .onSuccess(saved -> notice("Saved " + saved))
              .onFailure(cause -> error("Not saved: " + Notices.of(cause)))
              .otherwiseEmpty();
    }
  }

  private void cancel() {
    List<Outbox.Entry> cancelled = await(outbox.cancel(requireOpenChat()));
    cancelled.forEach(entry -> notice("Cancelled " + quote(entry) + '.'));
    if (cancelled.isEmpty()) {
      notice("Nothing was cancelled. A message that is already on its way cannot be.");
    }
  }

  private void printAll(BlockingEvents events) {
    try {
      while (true) {
        handleOrSkip(events.next());
      }
    } catch (InterruptedException quit) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (!Thread.currentThread().isInterrupted()) {
        error("No more messages will arrive: " + Notices.of(e));
      }
    }
  }

  private void handleOrSkip(ChatEvent event) {
    try {
      handle(event);
    } catch (ParleyException e) {
      throw e;
    } catch (RuntimeException e) {
      notice("A message could not be shown: " + Notices.of(e));
    }
  }

  private synchronized void handle(ChatEvent event) {
    switch (event) {
      case ChatEvent.Received it -> show(it.message());
      case ChatEvent.Decrypted it -> show(it.message());
      case ChatEvent.Changed it when it.change().chat().equals(openChat) ->
          notice(format.change(it.change()));
      case ChatEvent.KeysArrived it when it.chat().equals(openChat) -> showDecrypted();
      case ChatEvent.Failed it -> notice("A message could not be shown: " + Notices.of(it.cause()));
      case ChatEvent.Other it -> {
        showConnection(it.event());
        format.groupChange(it.event(), openChat).ifPresent(this::notice);
      }
      case ChatEvent.Changed _,
          ChatEvent.KeysArrived _,
          ChatEvent.Control _,
          ChatEvent.NotAllowed _ -> {}
    }
    if (ChatFormat.changesNetworkSettings(event)) {
      autoJoin
          .get()
          .onSuccess(joined -> joined.stream().map(ListedGroupText::joined).forEach(this::notice));
    }
    // New readers are not summarized after an add, since further adds may follow and each prints
    // its own line.
    if (!ChatFormat.isAdd(event)) {
      format.newReaders(openChat).forEach(this::notice);
    }
  }

  private void show(ChatMessage message) {
    if (!message.chat().equals(openChat)) {
      if (!message.own() && announced.size() < MAX_CHATS && announced.add(message.chat())) {
        notice("New messages in " + format.title(message.chat()) + '.');
      }
    } else if (page == null || !page.messages().contains(message)) {
      format.withId(message).forEach(console::show);
      if (!message.own()) {
        markRead(message.hlc());
      }
    }
  }

  private void showDecrypted() {
    if (page != null
        && page.messages().stream().anyMatch(one -> one.content() instanceof Content.Unreadable)) {
      notice("More messages can be read now. /open the chat again to see them.");
    }
  }

  private void showConnection(LiveEvent event) {
    switch (event) {
      case LiveEvent.Interrupted lost when !isOffline -> {
        isOffline = true;
        notice("No connection (" + lost.reason() + "). What you write is sent later.");
      }
      case LiveEvent.Ready _ when isOffline -> {
        isOffline = false;
        notice("Connected.");
        outbox.retry();
      }
      case LiveEvent.Rejected forged ->
          error("The server sent something with an invalid signature: " + forged.reason());
      default -> {}
    }
  }

  /// Sends a read receipt in the background, so that a hanging node does not block the input. A
  /// failed one is not retried, since the next supersedes it.
  private void markRead(long position) {
    if (position > 0 && sendsReceipts.getAsBoolean()) {
      Recipient chat = requireNonNull(openChat);
      receipts = receipts.transform(_ -> client.markRead(chat, position)).otherwiseEmpty();
    }
  }

  @Override
  public void delayed(Outbox.Entry entry, Throwable cause) {
    if (delayed.add(entry.id())) {
      notice("Waiting to send " + quote(entry) + ": " + Notices.of(cause));
    }
  }

  @Override
  public void sent(Outbox.Entry entry, @Nullable Hash messageId) {
    if (delayed.remove(entry.id())) {
      notice("Sent " + quote(entry) + '.');
    }
  }

  @Override
  public void rejected(Outbox.Entry entry, Throwable cause) {
    delayed.remove(entry.id());
    error("Not sent: " + quote(entry) + ": " + Notices.of(cause));
  }

  private Recipient requireOpenChat() {
    if (openChat == null) {
      throw new Failure("no chat is open; use /open NAME");
    }
    return openChat;
  }

  private MessageLookup messages() {
    return new MessageLookup(client, requireOpenChat());
  }

  private void notice(String text) {
    console.show("-- " + Printable.of(text));
  }

  private void error(String text) {
    hasFailed = true;
    console.show("!! " + Printable.of(text));
  }

  private static String quote(Outbox.Entry entry) {
    return Printable.quoted(ContentText.of(entry.content(), ""));
  }

  private static Path path(String typed) {
    String name = unquoted(typed);
    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    return name.startsWith("~/") ? Path.of(home, name.substring(2)) : Path.of(name);
  }

  private static String unquoted(String text) {
    return text.replaceFirst("^\"(.+)\"$", "$1");
  }

  private static String firstWord(String text) {
    return text.split("\\s", 2)[0];
  }

  private static String afterFirstWord(String text) {
    return text.substring(firstWord(text).length()).strip();
  }
}
