package dev.parley.client.chat;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.Mention;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Reactions;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.files.FileDownload;
import dev.parley.client.history.Kept;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A verified and decrypted message. Its texts are not escaped.
 *
 * @param chat the recipient for an answer
 * @param own whether the user wrote it, here or on another device
 * @param content after its latest edit
 * @param quote the message that it answers; null if it is not a reply
 * @param read the message as it was written, and how it was encrypted; empty if it is deleted
 * @param state not a part of the stable API
 */
@Stable
public record ChatMessage(
    Recipient chat,
    boolean own,
    Content content,
    Quote quote,
    ReadMessage read,
    MessageState state) {

  /** The end of the year 9999. */
  private static final long LAST_MS = 253_402_300_799_999L;

  @Internal
  public ChatMessage {}

  /** Applies the changes that a ledger knows, and adds the quote. */
  static ChatMessage of(
      Recipient chat, ReadMessage read, Ledger ledger, ChatFacts facts, long nowMs) {
    MessageState state = MessageState.of(Kept.of(read, nowMs).posted(), ledger, facts, nowMs);
    Content content = state.view().content();
    return new ChatMessage(
        chat,
        read.record().author().equals(facts.self()),
        content,
        content.refersTo() == null ? null : ledger.quote(content.refersTo(), facts, nowMs),
        state.view().state() == MessageView.State.SHOWN ? read : Kept.withoutContent(read),
        state);
  }

  /** A stream of events does not know what was written before it began. */
  ChatMessage withoutGap() {
    return new ChatMessage(chat, own, content, quote, read, state.withoutGap());
  }

  @Internal
  @Override
  public MessageState state() {
    return state;
  }

  public Hash id() {
    return read.record().key();
  }

  public Address author() {
    return read.record().author();
  }

  /** The users whose names are shown with it: its author, and whom it quotes, mentions or names. */
  public List<Address> users() {
    List<Address> users = new ArrayList<>(List.of(author()));
    if (quote != null && quote.isKnown()) {
      users.add(quote.author());
    }
    if (state.view().admin() != null) {
      users.add(state.view().admin());
    }
    Stream.concat(
            content.markup().mentions().stream(),
            quote == null ? Stream.empty() : quote.mentions().stream())
        .filter(one -> !one.isAll())
        .map(Mention::user)
        .forEach(users::add);
    return List.copyOf(users);
  }

  /** Its position in the chat. */
  public long hlc() {
    return read.record().hlc();
  }

  /** When its author signed it. */
  public Instant time() {
    return time(read.record().signed().originTs());
  }

  /** Converts a time that somebody else has chosen into one that can be formatted. */
  public static Instant time(long unixMs) {
    return Instant.ofEpochMilli(Math.max(0, Math.min(unixMs, LAST_MS)));
  }

  /** Its text; empty if it has none. */
  public String text() {
    return content.text();
  }

  /** The attached files; empty if there are none. */
  public List<Attachment> files() {
    return content instanceof Content.Text text ? text.files() : List.of();
  }

  /** A new download for each of its files, which {@link ChatClient#files} can fetch. */
  public List<FileDownload> downloads() {
    return files().stream().map(file -> FileDownload.of(chat, author(), file)).toList();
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

  public Protection protection() {
    return read.protection();
  }

  /** Whether people see it. Otherwise it is a control message between clients. */
  public boolean isShown() {
    // A group's timer is in its ops.
    boolean isMisplaced = content instanceof Content.Timer && chat instanceof Recipient.Group;
    return !read.isSilent() && !isMisplaced;
  }
}
