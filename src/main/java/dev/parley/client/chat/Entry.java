package dev.parley.client.chat;

import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.conversation.Actions;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.client.conversation.Reactions;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * A message in a {@link Chat}: one that a node has stored, or one that waits to be sent.
 *
 * @param hlc the sort key; pending messages come after all others
 * @param id null while the message is pending
 * @param time when its author signed it
 * @param content after its latest edit
 * @param quote the message that it answers; null if it is not a reply
 * @param remark a warning about its encryption, or the reason why it was not sent
 * @param locked the encrypted message while its key is missing, otherwise null
 */
public record Entry(
    long hlc,
    Hash id,
    Instant time,
    Address author,
    Content content,
    Quote quote,
    String remark,
    Message locked,
    MessageState state)
    implements Comparable<Entry> {

  private static final long FIRST_PENDING = Long.MAX_VALUE - Integer.MAX_VALUE;
  private static final String NOT_ENCRYPTED = "not encrypted";
  private static final Comparator<Entry> ORDER =
      Comparator.comparingLong(Entry::hlc)
          .thenComparing(Entry::id, Comparator.nullsFirst(Comparator.naturalOrder()));

  public static Entry of(ChatMessage message) {
    ReadMessage read = message.read();
    return new Entry(
        message.hlc(),
        message.id(),
        message.time(),
        message.author(),
        message.content(),
        message.quote(),
        remark(read),
        read.lacksKey() ? read.record() : null,
        message.state());
  }

  private static String remark(ReadMessage read) {
    if (read.protection() instanceof Protection.Unreadable unreadable) {
      return unreadable.reason().toString();
    }
    return read.protection() instanceof Protection.None ? NOT_ENCRYPTED : "";
  }

  static Entry pending(int number, MessageState state, Quote quote) {
    Posted message = state.message();
    return new Entry(
        FIRST_PENDING + number,
        null,
        ChatMessage.time(message.ts()),
        message.author(),
        message.content(),
        quote,
        "",
        null,
        state);
  }

  /** A message that a node has stored. */
  static Entry stored(MessageState state, Quote quote, boolean warns) {
    Posted message = state.message();
    return new Entry(
        message.hlc(),
        message.id(),
        ChatMessage.time(message.ts()),
        message.author(),
        state.view().content(),
        quote,
        warns ? NOT_ENCRYPTED : "",
        null,
        state);
  }

  /** Its text, not escaped. */
  public String text() {
    return content.text();
  }

  /** The attached files; empty if there are none. */
  public List<Attachment> files() {
    return content instanceof Content.Text text ? text.files() : List.of();
  }

  /** When its author last edited it; null for never. */
  public Instant editedAt() {
    return state.editedAt();
  }

  public Reactions reactions() {
    return state.view().reactions();
  }

  /** Its author or an admin, if one has deleted it; its text is empty then. Otherwise null. */
  public Address deletedBy() {
    return state.deletedBy();
  }

  /** When its timer runs out; null if it has none. */
  public Instant disappearsAt() {
    return state.disappearsAt();
  }

  /** Whether its author's previous message is missing: the node does not list it. */
  public boolean missingBefore() {
    return state.missingBefore();
  }

  /** Whether somebody else mentions the user in it. */
  public boolean mentionsUser() {
    return state.view().mentionsUser();
  }

  /** What the user can do with it; nothing while it is pending. */
  public Actions actions() {
    return isPending() ? new Actions(false, false, false, false) : state.actions();
  }

  public boolean isPending() {
    return id == null;
  }

  /** Whether it is a text whose key is missing. Show such texts in a row as one line. */
  public boolean isUndecrypted() {
    return locked != null && deletedBy() == null;
  }

  Entry withRemark(String other) {
    return new Entry(hlc, id, time, author, content, quote, other, locked, state);
  }

  Entry withQuote(Quote other) {
    return new Entry(hlc, id, time, author, content, other, remark, locked, state);
  }

  Entry withState(MessageState other) {
    Content shown = other.view().content();
    boolean isShown = other.view().state() == MessageView.State.SHOWN;
    return new Entry(
        hlc,
        id,
        time,
        author,
        shown,
        isShown ? quote : null,
        isShown || locked == null ? remark : "",
        locked,
        other);
  }

  @Override
  public int compareTo(Entry other) {
    return ORDER.compare(this, other);
  }
}
