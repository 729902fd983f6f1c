package dev.parley.client.conversation;

import static java.util.Objects.requireNonNull;

import dev.parley.client.content.Content;
import dev.parley.client.content.Keyboard;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.content.Poll;
import dev.parley.client.content.TextFormat;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The displayed state of a message after applying its changes. Times are Unix milliseconds, 0 for
/// none.
///
/// @param content the edited content with its valid mentions; an empty text unless the message is
///   shown
/// @param admin the admin who hid or deleted the message
/// @param editedAt the signed time of the effective edit
/// @param mentionsUser whether another user's message mentions the reader
/// @param disappearsAt when the message's timer runs out
/// @param eraseAt when this view expires and must be recomputed, to erase the message
public record MessageView(
    State state,
    Content content,
    @Nullable Address admin,
    long editedAt,
    Reactions reactions,
    Votes votes,
    boolean mentionsUser,
    long disappearsAt,
    long eraseAt) {

  /// How long a device keeps a text that was purged, or deleted by another key.
  public static final Duration ADMIN_DELAY = Duration.ofDays(7);

  private static final Content NOTHING = Content.Text.of("");

  public enum State {
    SHOWN,
    /// Taken down, but not yet erased. The message reappears if the takedown is cancelled or
    /// undone.
    HIDDEN,
    /// A placeholder is shown instead of the message.
    DELETED,
    /// The message has expired, and leaves no placeholder.
    DISAPPEARED
  }

  /// Applies edits, deletes and other changes to a message, in time linear in their number.
  ///
  /// @param changes messages of the same chat, in any order; those with another target are ignored
  public static MessageView of(
      Posted message, Collection<Posted> changes, ChatFacts facts, long now) {
    return of(message, List.of(message.id()), changes, facts, now);
  }

  /// Computes the view of a message with several attempts, any of whose ids a purge may name.
  public static MessageView of(
      Posted message, List<Hash> ids, Collection<Posted> changes, ChatFacts facts, long now) {
    if (!message.isText()) {
      return new MessageView(
          State.SHOWN, message.content(), null, 0, ReactionsImpl.NONE, VotesImpl.NONE, false, 0, 0);
    }
    Posted.Erased erased = message.erased();
    long disappearsAt = message.disappearsAt();
    if (message.hasDisappeared(now)) {
      return gone(State.DISAPPEARED, null, disappearsAt, 0);
    }
    List<Posted> deletes = Deletes.of(message, facts).inForce(changes);
    List<Takedown> takedowns = new ArrayList<>();
    deletes.forEach(delete -> takedowns.add(Takedown.of(delete)));
    ids.forEach(id -> takedowns.addAll(facts.purgesOf(id, message.author(), message.ts())));
    if (takedowns.isEmpty() && erased == null) {
      return shown(message, changes, facts, disappearsAt);
    }
    if (erased != null && erased.admin() == null
        || deletes.stream().anyMatch(delete -> delete.author().equals(message.author()))) {
      return gone(State.DELETED, null, disappearsAt, disappearsAt);
    }
    Address admin =
        takedowns.isEmpty()
            ? requireNonNull(erased).admin()
            : adminAmong(takedowns, message, facts);
    long finalAt =
        takedowns.stream().mapToLong(Takedown::receivedAt).min().orElse(0) + ADMIN_DELAY.toMillis();
    if (erased != null || finalAt <= now) {
      return gone(State.DELETED, admin, disappearsAt, disappearsAt);
    }
    long eraseAt = disappearsAt == 0 ? finalAt : Math.min(finalAt, disappearsAt);
    return gone(State.HIDDEN, admin, disappearsAt, eraseAt);
  }

  /// Returns the tombstone to store if the message must now be erased, along with its edits and
  /// reactions.
  public Posted.@Nullable Erased erased() {
    return state == State.DELETED || state == State.DISAPPEARED
        ? new Posted.Erased(state == State.DISAPPEARED, admin, disappearsAt)
        : null;
  }

  /// Returns who took a text down first; null if its author is among those who did.
  private static @Nullable Address adminAmong(
      List<Takedown> takedowns, Posted text, ChatFacts facts) {
    return takedowns.stream().anyMatch(one -> facts.people().isSamePerson(one.by(), text.author()))
        ? null
        : Collections.min(takedowns, Takedown.BY_SIGNED_TIME).by();
  }

  /// Whether a delete is authorized for a text, even one that is already erased.
  public static boolean deletes(Posted delete, Posted text, ChatFacts facts) {
    return !Deletes.of(text, facts).inForce(List.of(delete)).isEmpty();
  }

  /// Whether new devices would show a deleted text, because purges cover all of its deletes.
  public static boolean hasLostItsDeletes(
      Posted text, Collection<Posted> changes, ChatFacts facts) {
    List<Posted> deletes = Deletes.of(text, facts).inForce(changes);
    return !deletes.isEmpty()
        && deletes.stream().allMatch(facts::isPurged)
        && !facts.isPurged(text);
  }

  private static MessageView gone(
      State state, @Nullable Address admin, long disappearsAt, long eraseAt) {
    return new MessageView(
        state, NOTHING, admin, 0, ReactionsImpl.NONE, VotesImpl.NONE, false, disappearsAt, eraseAt);
  }

  private static MessageView shown(
      Posted message, Collection<Posted> changes, ChatFacts facts, long disappearsAt) {
    if (!(message.content() instanceof Content.Text text)) {
      return new MessageView(
          State.SHOWN,
          message.content(),
          null,
          0,
          ReactionsImpl.NONE,
          VotesImpl.NONE,
          false,
          disappearsAt,
          disappearsAt);
    }
    Poll poll = text.poll();
    Posted edit =
        TextFormat.of(text).isEditable() ? latestEdit(message, text, changes, facts) : null;
    if (edit != null) {
      text =
          text.withText(edit.content().text()).withMarkup(((Content.Edit) edit.content()).markup());
    }
    if (!text.markup().mentions().isEmpty()) {
      text = text.withMarkup(validMentions(text.markup(), edit == null ? message : edit, facts));
    }
    boolean mentionsUser =
        !facts.people().isSamePerson(message.author(), facts.self())
            && text.markup().mentions().stream()
                .anyMatch(
                    one -> one.isAll() || facts.people().isSamePerson(one.user(), facts.self()));
    Reactions reactions = ReactionsImpl.of(message, changes, facts);
    Votes votes = poll == null ? VotesImpl.NONE : VotesImpl.of(message, poll, changes, facts);
    long editedAt = edit == null ? 0 : edit.ts();
    return new MessageView(
        State.SHOWN,
        text,
        null,
        editedAt,
        reactions,
        votes,
        mentionsUser,
        disappearsAt,
        disappearsAt);
  }

  /// Returns the effective edit. An unencrypted edit of an encrypted text is ignored, since the
  /// result would appear to be encrypted.
  private static @Nullable Posted latestEdit(
      Posted message, Content.Text text, Collection<Posted> changes, ChatFacts facts) {
    Posted latest = null;
    for (Posted change : changes) {
      if (change.content() instanceof Content.Edit edit
          && edit.target().equals(message.id())
          && change.author().equals(message.author())
          && change.mayChange(message)
          && (!edit.text().isEmpty() || !text.files().isEmpty())
          && facts.counts(change)
          && facts.mayWrite(change.author(), change.hlc())
          && (latest == null || Posted.BY_SIGNED_TIME.compare(change, latest) > 0)) {
        latest = change;
      }
    }
    return latest;
  }

  private static Markup validMentions(Markup markup, Posted source, ChatFacts facts) {
    List<Mention> valid =
        markup.mentions().stream().filter(one -> isValid(one, source, facts)).toList();
    return Keyboard.set(Markup.of(markup.markdown(), valid), Keyboard.in(markup));
  }

  private static boolean isValid(Mention mention, Posted source, ChatFacts facts) {
    return mention.isAll()
        ? facts.isAdminSince(source.author(), source.hlc())
        : facts.isMember(mention.user()) || facts.wasMember(mention.user(), source.hlc());
  }
}
