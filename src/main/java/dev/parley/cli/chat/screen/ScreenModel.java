package dev.parley.cli.chat.screen;

import dev.parley.base.BoundedMap;
import dev.parley.client.Content;
import dev.parley.client.Markup;
import dev.parley.client.Recipient;
import dev.parley.client.chat.BackgroundFetch;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatList;
import dev.parley.client.chat.ChatModel;
import dev.parley.client.chat.Entry;
import dev.parley.client.chat.Names;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.network.NewKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;

/**
 * What the screen shows: a {@link ChatModel}, and the state of the screen around it. For use by one
 * thread.
 */
final class ScreenModel implements ChatModel.Listener {

  /** The purpose of the input line. */
  enum Mode {
    WRITE,
    JUMP,
    SEARCH
  }

  private static final int MAX_TOLD = 256;

  final ChatModel core;

  final BackgroundFetch fetch;
  final Address self;
  final Names names;

  final ChatList chats;
  final Colleagues colleagues;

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
  private final Map<String, Boolean> told = new BoundedMap<>(MAX_TOLD);
  private final Runnable bell;

  /**
   * @param marksRead whether to publish the user's read positions
   */
  ScreenModel(ChatClient client, Executor thread, boolean marksRead, Runnable bell) {
    this.core = new ChatModel(client, thread, this, marksRead);
    this.fetch = new BackgroundFetch(core, period -> notice = FetchText.missing(period));
    this.self = client.address();
    this.chats = core.chats();
    this.names = core.names();
    this.colleagues = new Colleagues(this, client.encrypted().plain());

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

  /** Finds the formatting and the mentions in a text, and shows a notice for a wrong mention. */
  Markup markup(Chat chat, String text) {
    TypedText typed = TypedText.of(text, self, mentionable(chat), names::withoutNickname);
    notice = String.join(" ", typed.warnings());
    return typed.markup();
  }

  Map<Address, Role> mentionable(Chat chat) {
    return chat.recipient() instanceof Recipient.Peer peer
        ? Map.of(peer.address(), Role.MEMBER)
        : chat.members();
  }

  /** Opens a conversation at its end. */
  void open(Chat chat) {
    open(chat, null);
  }

  /** Opens a conversation at a message, and loads earlier pages until that is found. */
  void open(Chat chat, Entry message) {
    pane(chat).place = null;
    pane(chat).wanted = message;
    core.open(chat);
    loaded(chat);
  }

  /** Sends a message, and scrolls to it; false if too many are waiting. */
  boolean send(Chat chat, Outgoing message) {
    pane(chat).place = null;
    return core.send(chat, message);
  }

  @Override
  public void loaded(Chat chat) {
    if (chat == chats.open() && core.connection() != ChatModel.Connection.OFFLINE) {
      core.use(
          NewKeyCommands.offered(core.client(), chat.recipient()),
          offers -> tell(chat, offers),
          failure -> {});
      core.use(
          NewKeyCommands.newSecrets(core.client(), chat.recipient()),
          this::tellOnce,
          failure -> {});
    }
    Pane pane = pane(chat);
    if (pane.wanted == null || !chat.isLoaded()) {
      return;
    }
    if (chat.hasEarlier() && chat.entries().lower(pane.wanted) == null) {
      core.loadEarlier(chat);
      return;
    }
    Entry found = chat.entries().ceiling(pane.wanted);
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

  private void tellOnce(List<String> lines) {
    lines.stream()
        .filter(line -> told.put(line, true) == null)
        .findFirst()
        .ifPresent(line -> notice = line);
  }

  private void tell(Chat chat, List<NewKey> offers) {
    if (!offers.isEmpty() && chat == chats.open()) {
      NewKey first = offers.get(0);
      String voucher = first.confirmedBy() == null ? "No admin has" : names.of(first.confirmedBy());
      notice =
          names.of(first.old()) + " has a new key. " + voucher + " confirmed this. See /newkey";
    }
  }

  @Override
  public void connected() {
    notice = "";
    fetch.connected();
    newDevice();
  }

  @Override
  public void newDevice() {
    DeviceLines.notice(chats.settings(), "/devices").ifPresent(text -> notice = text);
  }

  @Override
  public void keysChecked(KeyStatus status) {
    String advice = Notices.of(status);
    notice = advice.isEmpty() ? notice : advice;
  }

  @Override
  public void removed(Chat open) {
    notice = "You are no longer in this group.";
  }

  @Override
  public void rejectedEvent(String reason) {
    notice = "The node sent something with a wrong signature: " + reason;
  }

  @Override
  public void rejectedMessages(int count) {
    notice = count + " messages are not shown: their signature or author is wrong.";
  }

  @Override
  public void excluded(List<Address> members) {
    notice = members.size() + " in this group have no key and can't read it yet.";
  }

  /** Puts a refused message back into the input line, so that the user can edit it. */
  @Override
  public void refused(Chat chat, Outgoing message, Throwable failure) {
    if (pane(chat).input.isEmpty() && !message.forwarded()) {
      pane(chat).input.replace(message.text());
    }
    notice = "Not sent. " + Notices.of(failure);
  }

  @Override
  public void waitsForKey(Chat dialog) {
    if (dialog == chats.open()) {
      notice =
          names.of(dialog)
              + " has no key, so your message waits. /cancel drops it; /unencrypted TEXT sends plain text.";
    }
  }

  @Override
  public void refusedChange(Chat chat, Content change, Throwable failure) {
    notice = "Nothing was changed. " + Notices.of(failure);
  }

  @Override
  public void failed(Throwable failure) {
    notice = Notices.of(failure);
  }
}
