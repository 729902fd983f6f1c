package dev.parley.client.chat;

import static dev.parley.client.RefusedException.Reason.NOT_ALLOWED;

import dev.parley.base.MalformedException;
import dev.parley.base.Preview;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.Content;
import dev.parley.client.content.Mention;
import dev.parley.client.content.Poll;
import dev.parley.client.conversation.Actions;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.client.conversation.Reactions;
import dev.parley.client.conversation.Votes;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.files.FileDownload;
import dev.parley.client.store.Position;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A verified and decrypted message, after its edits, reactions and deletes. Its texts are not
/// escaped. Immutable.
@Preview
public final class ChatMessage implements Comparable<ChatMessage> {

  /// Local metadata of a message.
  ///
  /// @param missing the id of the author's previous text, if the device does not have it
  record Notes(
      @Nullable Quote quote, @Nullable Hash missing, boolean isLate, boolean isUndelivered) {}

  private final Recipient chat;
  private final Posted posted;
  private final List<Posted> changes;
  private final ChatFacts facts;
  private final MessageView view;
  private final Notes notes;

  private final ReadMessage read;

  ChatMessage(
      Recipient chat,
      ReadMessage read,
      Posted posted,
      List<Posted> changes,
      ChatFacts facts,
      MessageView view,
      Notes notes) {
    this.chat = chat;
    this.read = read;
    this.posted = posted;
    this.changes = changes;
    this.facts = facts;
    this.view = view;
    this.notes = notes;
  }

  ChatMessage withoutGap() {
    Notes other = new Notes(notes.quote, null, notes.isLate, notes.isUndelivered);
    return new ChatMessage(chat, read, posted, changes, facts, view, other);
  }

  /// Returns the message's chat, which is the recipient for a reply.
  public Recipient chat() {
    return chat;
  }

  /// Returns the message id. A text that had to be signed again keeps the id of its first attempt.
  public Hash id() {
    return posted.id();
  }

  public Address author() {
    return posted.author();
  }

  /// Returns whether the user wrote this message, on any device.
  public boolean own() {
    return author().equals(facts.self());
  }

  /// Returns the content after the latest edit. A deleted message has an empty text.
  public Content content() {
    return view.content();
  }

  /// Returns the quoted message, if this one is a reply.
  public @Nullable Quote quote() {
    return content().refersTo() == null ? null : notes.quote;
  }

  /// Returns the users whose names are displayed: the author, voters, and quoted or mentioned
  /// users.
  public List<Address> users() {
    List<Address> users = new ArrayList<>(List.of(author()));
    Quote quote = quote();
    if (quote != null && quote.isKnown()) {
      users.add(quote.author());
    }
    if (view.admin() != null) {
      users.add(view.admin());
    }
    Stream.concat(
            content().markup().mentions().stream(),
            quote == null ? Stream.empty() : quote.mentions().stream())
        .filter(one -> !one.isAll())
        .map(Mention::user)
        .forEach(users::add);
    votes().byOption().forEach(users::addAll);
    return List.copyOf(users);
  }

  /// Returns the HLC timestamp, which orders the messages of a chat.
  public long hlc() {
    return posted.hlc();
  }

  /// Returns the time that the author signed.
  public Instant time() {
    return ChatMessages.time(posted.ts());
  }

  static @Nullable Instant timeOrNull(long unixMs) {
    return unixMs == 0 ? null : ChatMessages.time(unixMs);
  }

  /// Returns the text, which may be empty.
  public String text() {
    return content().text();
  }

  public List<Attachment> files() {
    return content() instanceof Content.Text text ? text.files() : List.of();
  }

  /// Creates a download for each attached file, to pass to [ChatClient#save].
  public List<FileDownload> downloads() {
    return files().stream().map(file -> FileDownload.of(chat, author(), file)).toList();
  }

  /// Returns the time of the latest edit, if any.
  public @Nullable Instant editedAt() {
    return timeOrNull(view.editedAt());
  }

  public Reactions reactions() {
    return view.reactions();
  }

  /// Returns the poll, if this message is a poll or an event.
  public @Nullable Poll poll() {
    return content() instanceof Content.Text text ? text.poll() : null;
  }

  /// Returns the voters for each option of the [#poll].
  public Votes votes() {
    return view.votes();
  }

  /// Returns who deleted this message, if anybody: its author or an admin.
  public @Nullable Address deletedBy() {
    return switch (view.state()) {
      case HIDDEN, DELETED -> view.admin() == null ? author() : view.admin();
      case SHOWN, DISAPPEARED -> null;
    };
  }

  /// Returns the expiry time, if this is a disappearing message.
  public @Nullable Instant disappearsAt() {
    return timeOrNull(view.disappearsAt());
  }

  /// Returns whether the author's previous message is missing, because the node does not list it.
  public boolean missingBefore() {
    return missing() != null;
  }

  @Nullable Hash missing() {
    return view.state() == MessageView.State.SHOWN ? notes.missing : null;
  }

  /// Returns whether this message arrived after the user's read position had already passed it.
  public boolean isLate() {
    return notes.isLate;
  }

  /// Returns whether the node has lost this message of the user and currently rejects its
  /// re-upload. The client keeps retrying.
  public boolean isUndelivered() {
    return notes.isUndelivered;
  }

  /// Returns whether this message is from somebody else and mentions the user.
  public boolean mentionsUser() {
    return view.mentionsUser();
  }

  /// Returns whether this message was end-to-end encrypted. Otherwise every node could read it.
  public boolean isEncrypted() {
    return !(read.protection() instanceof Protection.None);
  }

  /// Returns whether this message is visible to users, as opposed to a control message.
  public boolean isShown() {
    // Hides a timer message in a group, since only ops set a group's timer.
    boolean isMisplaced = content() instanceof Content.Timer && chat instanceof Recipient.Group;
    return !read.isSilent() && !isMisplaced;
  }

  /// Returns whether this is a text whose key is missing. Collapse consecutive ones into one line.
  public boolean isUndecrypted() {
    return read.isKeyMissing() && deletedBy() == null;
  }

  /// Returns whether this message is readable and listed in `pins`.
  public boolean isPinnedBy(List<Hash> pins) {
    return pins.contains(id()) && hasText();
  }

  /// Returns whether this is a text that is neither deleted nor undecryptable.
  boolean hasText() {
    return content() instanceof Content.Text && deletedBy() == null;
  }

  /// Returns the actions that the user may perform on this message.
  Actions actions() {
    return Actions.of(posted, view, facts);
  }

  /// Returns the original message without edits. A deleted message has no content.
  ReadMessage read() {
    return view.state() == MessageView.State.SHOWN ? read : read.withoutContent();
  }

  MessageView view() {
    return view;
  }

  Posted posted() {
    return posted;
  }

  /// Creates a vote on this poll, and throws if the vote would be invalid.
  Content.Vote vote(List<Integer> options) {
    Poll poll = poll();
    if (poll == null) {
      throw new RefusedException(NOT_ALLOWED, "this message is not a poll");
    }
    Content.Vote vote = Content.Vote.of(id(), options, poll.hash());
    if (!poll.allows(vote.options())) {
      throw new MalformedException(
          String.format(
              Locale.ROOT,
              "choose %s of the %d options",
              poll.several() ? "some" : "one",
              poll.options().size()));
    }
    return vote;
  }

  /// Returns the signed time of the user's latest change of a type; 0 if there is none.
  long lastOwnChange(Content.Type type) {
    return changes.stream()
        .filter(change -> change.author().equals(facts.self()))
        .filter(change -> change.content().type() == type)
        .mapToLong(Posted::ts)
        .max()
        .orElse(0);
  }

  Position position() {
    return Position.of(hlc(), id());
  }

  /// Orders messages as a chat displays them.
  @Override
  public int compareTo(ChatMessage other) {
    int order = Long.compare(hlc(), other.hlc());
    return order == 0 ? id().compareTo(other.id()) : order;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ChatMessage that
        && compareTo(that) == 0
        && view.equals(that.view)
        && notes.equals(that.notes);
  }

  @Override
  public int hashCode() {
    return id().hashCode();
  }

  /// Omits the text, to keep it out of logs.
  @Override
  public String toString() {
    return "ChatMessage[" + id() + " by " + author() + "]";
  }
}
