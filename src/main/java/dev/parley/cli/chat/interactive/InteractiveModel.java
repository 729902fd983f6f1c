package dev.parley.cli.chat.interactive;

import dev.parley.base.BoundedMap;
import dev.parley.base.Malformed;
import dev.parley.cli.chat.text.DeviceLines;
import dev.parley.cli.chat.text.NewKeyCommands;
import dev.parley.cli.chat.text.Notices;
import dev.parley.cli.chat.text.TypedText;
import dev.parley.client.ApiException;
import dev.parley.client.LiveEvent.GroupChange;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ChatList;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatModel;
import dev.parley.client.chat.GroupUpdate;
import dev.parley.client.chat.Names;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.network.GroupListing;
import dev.parley.client.network.NewKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * What the full screen and the line mode share: a {@link ChatModel}, and the words for what happens
 * in it. A subclass decides how they are shown. For use by one thread.
 */
public abstract class InteractiveModel implements ChatModel.Listener {

  private static final int MAX_TOLD = 256;

  public final ChatModel core;
  public final Address self;
  public final Names names;
  public final ChatList chats;
  public final Colleagues colleagues;

  private final Map<String, Boolean> told = new BoundedMap<>(MAX_TOLD);

  /** The host and port of the node that the user has named first. */
  private final String node;

  /** Whether the node has refused the user only for lack of an admin's approval. */
  private boolean isWaiting;

  /**
   * @param marksRead whether to publish the user's read positions
   */
  @SuppressWarnings("this-escape") // The model calls its listener only after it is started.
  protected InteractiveModel(ChatClient client, Executor thread, boolean marksRead) {
    this.core = new ChatModel(client, thread, this, marksRead);
    this.self = client.address();
    this.node = client.encrypted().plain().urls().get(0).getAuthority();
    this.chats = core.chats();
    this.names = core.names();
    this.colleagues = new Colleagues(this, client.encrypted().plain());
  }

  /** Shows a status message. It is not escaped. */
  protected abstract void tell(String text);

  /** Shows the output of a command. It is not escaped. */
  protected abstract void show(List<String> lines);

  /** Offers the user a command for a message, to change it and then run it. */
  protected abstract void offer(Chat chat, ChatMessage message, String command);

  /** Shows an error. */
  protected void warn(String text) {
    tell(text);
  }

  /** Shows how far a download is. It is called for each per cent. */
  protected void progress(String text) {
    tell(text);
  }

  /** The help that comes before the list of commands. */
  protected List<String> help() {
    return List.of(
        "*bold* _italic_ ~strike~ `code`, and at the beginning of a line: > quote, - list, ```",
        "@name mentions somebody; admins can write @all",
        "");
  }

  /** The id of the message that commands act on; empty for the latest one that fits. */
  protected Optional<Hash> chosen(Chat chat) {
    return Optional.empty();
  }

  /** Whether to delete a message now. Otherwise the user is asked first. */
  protected boolean confirmDelete(Chat chat, ChatMessage message) {
    return true;
  }

  /** A line that was typed in this chat has run. */
  protected void accepted(Chat chat) {}

  /** A typed line has a mistake. */
  protected void rejected(String line, String reason) {
    warn(reason);
  }

  /** The user wants to go to another conversation, which may fail. */
  protected void leaving() {}

  /** What to tell a user who leaves the program; empty if all is sent. */
  public Optional<String> unsentNotice() {
    int unsent = core.unsent();
    String count = unsent == 1 ? "1 message was" : unsent + " messages were";
    return unsent == 0
        ? Optional.empty()
        : Optional.of(count + " not sent. The next `parley chat` tries again.");
  }

  /** Opens a conversation at its end. */
  public void open(Chat chat) {
    core.open(chat);
  }

  /** Sends a message; false if too many are waiting. */
  public boolean send(Chat chat, Outgoing message) {
    return core.send(chat, message);
  }

  /** The open conversation; throws {@link Malformed} if there is none. */
  Chat requireOpen() {
    if (chats.open() == null) {
      throw new Malformed("choose a conversation first: /to and a name or an address");
    }
    return chats.open();
  }

  /** Finds the formatting and the mentions in a text, and tells of a wrong mention. */
  Markup markup(Chat chat, String text) {
    TypedText typed = TypedText.of(text, self, mentionable(chat), names::withoutNickname);
    if (!typed.warnings().isEmpty()) {
      tell(String.join(" ", typed.warnings()));
    }
    return typed.markup();
  }

  public Map<Address, Role> mentionable(Chat chat) {
    return chat.recipient() instanceof Recipient.Peer peer
        ? Map.of(peer.address(), Role.MEMBER)
        : chat.members();
  }

  public String describeConnection() {
    return switch (core.connection()) {
      case CONNECTING -> "Connecting…";
      case LIVE -> core.nodes() == 1 ? "Connected." : "Connected, " + core.nodes() + " nodes.";
      case OFFLINE -> "Offline. You can read and write; it is sent when " + node + " is back.";
      case NOT_INVITED -> isWaiting ? Notices.WAITING : Notices.NOT_INVITED;
    };
  }

  /** The result is not escaped. */
  public String describe(GroupUpdate update) {
    boolean isJoin = update.action() == GroupUpdate.Action.JOINED;
    boolean isByOther = !(isJoin ? update.op().target() : update.actor()).equals(self);
    return update.describe(user -> isByOther && user.equals(self) ? "you" : names.of(user));
  }

  /** How to save the files of a message; empty while it is pending. */
  public static String saveCommand(Chat chat, ChatMessage entry) {
    int number = chat.fileNumber(entry);
    return number == 0 ? "" : "  /save " + number;
  }

  @Override
  public void loaded(Chat chat) {
    if (chat == chats.open() && core.connection() != ChatModel.Connection.OFFLINE) {
      core.use(
          NewKeyCommands.offered(core.client(), chat.recipient()),
          offers -> tellOffers(chat, offers),
          failure -> {});
      core.use(
          NewKeyCommands.newSecrets(core.client(), chat.recipient()),
          this::tellOnce,
          failure -> {});
    }
  }

  private void tellOnce(List<String> lines) {
    lines.stream().filter(line -> told.put(line, true) == null).findFirst().ifPresent(this::tell);
  }

  private void tellOffers(Chat chat, List<NewKey> offers) {
    if (!offers.isEmpty() && chat == chats.open()) {
      NewKey first = offers.get(0);
      String voucher = first.confirmedBy() == null ? "No admin has" : names.of(first.confirmedBy());
      tell(names.of(first.old()) + " has a new key. " + voucher + " confirmed this. See /newkey");
    }
  }

  @Override
  public void connected() {
    newDevice();
    joinDue();
  }

  @Override
  public void applied(ChatEvent event) {
    if (mayMakeGroupsDue(event, self)) {
      joinDue();
    }
  }

  /** A group becomes due when it is named for everyone, or when its node has removed the user. */
  public static boolean mayMakeGroupsDue(ChatEvent event, Address user) {
    return event instanceof ChatEvent.Other it
        && it.event() instanceof GroupChange change
        && (change.isOfNetwork()
            ? change.op().type() == OpType.CONFIGURE
            : change.standing() == null && !change.author().equals(user));
  }

  /** If it fails, the next connection tries again. */
  private void joinDue() {
    core.use(
        core.client().network().joinDue(), groups -> groups.forEach(this::joined), failure -> {});
  }

  /** Lists a group that the user has just joined. */
  Chat joined(GroupListing group) {
    Chat chat = core.joined(new Recipient.Group(group.chat()));
    core.loadGroup(chat);
    return chat;
  }

  @Override
  public void newDevice() {
    DeviceLines.notice(chats.settings(), "/devices").ifPresent(this::tell);
  }

  @Override
  public void keysChecked(KeyStatus status) {
    if (!(status instanceof KeyStatus.Ready)) {
      tell(Notices.of(status));
    }
  }

  @Override
  public void rejectedEvent(String reason) {
    warn("The node sent something with a wrong signature: " + reason);
  }

  @Override
  public void rejectedMessages(int count) {
    warn(count + " messages are not shown: their signature or author is wrong.");
  }

  @Override
  public void excluded(List<Address> members) {
    tell(members.size() + " in this group have no key and can't read it yet.");
  }

  @Override
  public void refused(Chat chat, Outgoing message, Throwable failure) {
    warn("Not sent. " + Notices.of(failure));
  }

  @Override
  public void waitsForKey(Chat dialog) {
    if (dialog == chats.open()) {
      tell(
          names.of(dialog)
              + " has no key, so your message waits. /cancel drops it; /unencrypted TEXT sends plain text.");
    }
  }

  @Override
  public void refusedChange(Chat chat, Content change, Throwable failure) {
    warn("Nothing was changed. " + Notices.of(failure));
  }

  @Override
  public void failed(Throwable failure) {
    if (ApiException.hasCode(failure, "not_invited")) {
      isWaiting = ApiException.isWaiting(failure);
    }
    warn(Notices.of(failure));
  }
}
