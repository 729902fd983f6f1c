package dev.parley.client.chat;

import static dev.parley.client.RefusedException.Reason.NOT_ALLOWED;

import dev.parley.base.Malformed;
import dev.parley.base.Stable;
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
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A verified and decrypted message, after its edits, reactions and deletes. Its texts are not
 * escaped. Immutable.
 */
@Stable
@NullMarked
public final class ChatMessage implements Comparable<ChatMessage> {

  /**
   * What a device knows beside the message and its changes.
   *
   * @param missing the id of the text that is missing before it, or null
   */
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

  /** The recipient for an answer. */
  public Recipient chat() {
    return chat;
  }

  /**
   * If a text had to be signed again, this is the id of its first attempt. Each of them finds it.
   */
  public Hash id() {
    return posted.id();
  }

  public Address author() {
    return posted.author();
  }

  /** Whether the user wrote it, here or on another device. */
  public boolean own() {
    return author().equals(facts.self());
  }

  /** What it says, after its latest edit. It is an empty text if it was deleted. */
  public Content content() {
    return view.content();
  }

  /** The message that it answers; null if it is not a reply. */
  public @Nullable Quote quote() {
    return content().refersTo() == null ? null : notes.quote;
  }

  /**
   * The users whose names are shown with it: its author, its voters, and whom it quotes or names.
   */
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

  /** Its position in the chat. */
  public long hlc() {
    return posted.hlc();
  }

  /** When its author signed it. */
  public Instant time() {
    return ChatMessages.time(posted.ts());
  }

  static @Nullable Instant timeOrNull(long unixMs) {
    return unixMs == 0 ? null : ChatMessages.time(unixMs);
  }

  /** Its text; empty if it has none. */
  public String text() {
    return content().text();
  }

  /** The attached files; empty if there are none. */
  public List<Attachment> files() {
    return content() instanceof Content.Text text ? text.files() : List.of();
  }

  /** A new download for each of its files, which {@link ChatClient#save} can fetch. */
  public List<FileDownload> downloads() {
    return files().stream().map(file -> FileDownload.of(chat, author(), file)).toList();
  }

  /** When its author last edited it; null for never. */
  public @Nullable Instant editedAt() {
    return timeOrNull(view.editedAt());
  }

  public Reactions reactions() {
    return view.reactions();
  }

  /** Null unless it is a poll or an event. */
  public @Nullable Poll poll() {
    return content() instanceof Content.Text text ? text.poll() : null;
  }

  /** Who has chosen each option of its {@link #poll}. */
  public Votes votes() {
    return view.votes();
  }

  /** Its author or an admin, if one has deleted it; its text is empty then. Otherwise null. */
  public @Nullable Address deletedBy() {
    return switch (view.state()) {
      case HIDDEN, DELETED -> view.admin() == null ? author() : view.admin();
      case SHOWN, DISAPPEARED -> null;
    };
  }

  /** When its timer runs out; null if it has none. */
  public @Nullable Instant disappearsAt() {
    return timeOrNull(view.disappearsAt());
  }

  /** Whether its author's previous message is missing: the node does not list it. */
  public boolean missingBefore() {
    return missing() != null;
  }

  @Nullable Hash missing() {
    return view.state() == MessageView.State.SHOWN ? notes.missing : null;
  }

  /** Whether it reached this device after the user had read the chat beyond its place. */
  public boolean isLate() {
    return notes.isLate;
  }

  /**
   * Whether the node has lost this message of the user, and refuses to take it back for now. The
   * client goes on offering it.
   */
  public boolean isUndelivered() {
    return notes.isUndelivered;
  }

  /** Whether somebody else mentions the user in it. */
  public boolean mentionsUser() {
    return view.mentionsUser();
  }

  /** Whether it was sent encrypted. Otherwise every node could read it. */
  public boolean isEncrypted() {
    return !(read.protection() instanceof Protection.None);
  }

  /** Whether people see it. Otherwise it is a control message between clients. */
  public boolean isShown() {
    // A group's timer is in its ops.
    boolean isMisplaced = content() instanceof Content.Timer && chat instanceof Recipient.Group;
    return !read.isSilent() && !isMisplaced;
  }

  /** Whether it is a text whose key is missing. Show such texts in a row as one line. */
  public boolean isUndecrypted() {
    return read.lacksKey() && deletedBy() == null;
  }

  /** Whether it is among some pinned messages, and can be read. */
  public boolean isPinnedBy(List<Hash> pins) {
    return pins.contains(id()) && hasText();
  }

  /** Whether it is a text that is neither deleted nor unreadable. */
  boolean hasText() {
    return content() instanceof Content.Text && deletedBy() == null;
  }

  /** What the user can do with it. */
  Actions actions() {
    return Actions.of(posted, view, facts);
  }

  /** The message as it was written, without its edits. It has no content if it is deleted. */
  ReadMessage read() {
    return view.state() == MessageView.State.SHOWN ? read : read.withoutContent();
  }

  MessageView view() {
    return view;
  }

  Posted posted() {
    return posted;
  }

  /** A vote on this message. Throws if readers would not count it. */
  Content.Vote vote(List<Integer> options) {
    Poll poll = poll();
    if (poll == null) {
      throw new RefusedException(NOT_ALLOWED, "this message is no poll");
    }
    Content.Vote vote = Content.Vote.of(id(), options, poll.hash());
    if (!poll.allows(vote.options())) {
      throw new Malformed(
          "choose %s of the %d options"
              .formatted(poll.several() ? "some" : "one", poll.options().size()));
    }
    return vote;
  }

  /** The signed time of the user's latest change of this message; 0 if there is none. */
  long lastOwnChange() {
    return changes.stream()
        .filter(change -> change.author().equals(facts.self()))
        .mapToLong(Posted::ts)
        .max()
        .orElse(0);
  }

  Position position() {
    return Position.of(hlc(), id());
  }

  /** The order in a chat. */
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

  /** It has no text, so that a log never contains one. */
  @Override
  public String toString() {
    return "ChatMessage[" + id() + " by " + author() + "]";
  }
}
