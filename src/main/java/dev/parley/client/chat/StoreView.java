package dev.parley.client.chat;

import static java.util.Objects.requireNonNull;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.Gaps;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.http.Results.ConversationImpl;
import dev.parley.client.http.Results.PreviewImpl;
import dev.parley.client.http.Results.RejectedImpl;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.History;
import dev.parley.client.store.Position;
import dev.parley.client.store.StoredChat;
import dev.parley.client.store.StoredMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The user-visible view of the local store at one moment. It is a function of the stored records,
/// the shared settings and the time, and makes no requests. Not thread-safe; the methods block.
final class StoreView {

  /// The maximum number of hidden messages that are skipped to fill a page, or to find a preview.
  private static final int MAX_HIDDEN = 20_000;

  private static final int MAX_HIDDEN_FOR_PREVIEW = 500;
  private static final int MAX_UNREAD = 999;

  final Blocking blocking;
  final long nowMs;

  private final ChatStorageImpl storage;
  private final History history;
  private final Address self;
  private final Function<Recipient, ChatFacts> factsOf;
  private final Map<Recipient, ChatFacts> facts = new HashMap<>();
  private final Map<Recipient, Boolean> hasHistory = new HashMap<>();
  private final Map<Recipient, StoredChat> chats = new HashMap<>();

  StoreView(
      ChatStorageImpl storage,
      Blocking blocking,
      Function<Recipient, ChatFacts> factsOf,
      long nowMs) {
    this.storage = storage;
    this.history = storage.history();
    this.self = blocking.self();
    this.blocking = blocking;
    this.factsOf = factsOf;
    this.nowMs = nowMs;
  }

  ChatFacts facts(Recipient chat) {
    return facts.computeIfAbsent(chat, factsOf);
  }

  private StoredChat stored(Recipient chat) {
    return chats.computeIfAbsent(chat, storage.chats()::get);
  }

  /// Computes something from a stored message; empty if that is null or fails.
  private <T> Optional<T> attempt(FullMessage message, Supplier<@Nullable T> work) {
    return storage
        .skipped()
        .attempt(message.attempts().getFirst().chat(), message.posted().id(), work);
  }

  private boolean test(FullMessage message, BooleanSupplier condition) {
    return attempt(message, condition::getAsBoolean).orElse(false);
  }

  private Optional<ChatMessage> showIfVisible(Recipient chat, FullMessage message) {
    return attempt(message, () -> isVisible(chat, message) ? show(chat, message) : null);
  }

  /// Whether a stored message is exposed to the user at all.
  private boolean isVisible(Recipient chat, FullMessage message) {
    Posted posted = message.posted();
    // The readers of a channel may send changes and nothing else.
    boolean mayWrite =
        message.attempts().getFirst().isChange()
            || facts(chat).mayWrite(posted.author(), posted.hlc());
    return mayWrite
        && facts(chat).counts(posted)
        && isMeantForUser(chat, message.read())
        && !posted.hasDisappeared(nowMs)
        && !isChangeOfHiddenText(chat, posted)
        && !blocking.hides(chat, message.read().message());
  }

  /// A blocked user's edits concern only her hidden texts, and so do her deletes unless she is an
  /// admin.
  private boolean isChangeOfHiddenText(Recipient chat, Posted message) {
    return blocking.hides(message.author())
        && (message.content() instanceof Content.Edit
            || !facts(chat).wasAdmin(message.author(), message.hlc()));
  }

  /// Whether the user was in a message's audience. Otherwise its key will never be granted.
  private boolean isMeantForUser(Recipient chat, ReadMessage read) {
    GroupState group = facts(chat).group();
    return !read.isKeyMissing()
        || group == null
        || facts(chat).wasMember(self, read.message().hlc())
        || read.isShared()
            && hasHistory.computeIfAbsent(
                chat, _ -> group.hasHistory(storage.groups().ops(chat.chat(self))));
  }

  /// Whether a message is by somebody who may send nothing to its chat.
  boolean isByNonMember(Recipient chat, Address author, long hlc) {
    return !facts(chat).mayRespond(author, hlc);
  }

  private ChatMessage show(Recipient chat, FullMessage message) {
    Posted posted = message.posted();
    MessageView view = message.view(facts(chat), nowMs);
    Hash quoted = view.content().refersTo();
    ChatMessage.Notes notes =
        new ChatMessage.Notes(
            quoted == null ? null : quote(chat, quoted),
            missingBefore(chat, posted, view),
            message.attempts().stream().allMatch(StoredMessage::isLate),
            posted.author().equals(self) && history.isUndelivered(message));
    return new ChatMessage(
        chat, message.read(), posted, message.changes(), facts(chat), view, notes);
  }

  private Quote quote(Recipient chat, Hash id) {
    return Optional.ofNullable(history.find(chat.chat(self), id))
        .filter(one -> test(one, () -> isVisible(chat, one)))
        .flatMap(
            one -> attempt(one, () -> QuoteImpl.of(one.posted(), one.view(facts(chat), nowMs))))
        .orElse(QuoteImpl.unknown(id));
  }

  /// Returns the id of a missing predecessor of a message, but only if the device would have
  /// fetched it had the node stored it.
  private @Nullable Hash missingBefore(Recipient chat, Posted message, MessageView view) {
    Hash id = chat.chat(self);
    StoredChat known = stored(chat);
    return Gaps.before(
            message,
            view,
            previous -> history.has(id, previous),
            previous -> history.changesOf(id, previous),
            facts(chat),
            nowMs)
        .filter(previous -> known.wouldHave(previous.ts()))
        .filter(previous -> !blocking.settings().isDeleted(chat, Hlc.of(previous.ts(), 0), null))
        .map(Content.Previous::id)
        .orElse(null);
  }

  /// Finds a message by id; empty if it is not stored or is hidden.
  Optional<ChatMessage> find(Recipient chat, Hash id) {
    return Optional.ofNullable(history.find(chat.chat(self), id))
        .flatMap(one -> showIfVisible(chat, one));
  }

  private Stream<FullMessage> shown(Recipient chat, Stream<FullMessage> stored) {
    return stored.filter(
        one -> one.attempts().getFirst().isShown() && test(one, () -> isVisible(chat, one)));
  }

  /// The stored messages of a page.
  ///
  /// @param end the position of the last one; null if the range has ended before the page was full
  record Rows(
      List<ChatMessage> all,
      List<Rejected> strangers,
      long readPosition,
      @Nullable Position end,
      boolean hasMore) {

    Rows withMore() {
      return new Rows(all, strangers, readPosition, end, true);
    }
  }

  /// Scans a range until it has found `limit` user-visible messages.
  Rows rows(Recipient chat, History.Range range, int limit) {
    List<ChatMessage> all = new ArrayList<>();
    List<Rejected> strangers = new ArrayList<>();
    long readPosition = 0;
    int shown = 0;
    int passed = 0;
    Iterator<FullMessage> stored = history.scan(chat.chat(self), range).iterator();
    while (!blocking.hidesDialog(chat) && stored.hasNext()) {
      FullMessage message = stored.next();
      Posted posted = message.posted();
      boolean isOfShownKind = message.attempts().getFirst().isShown();
      if (isByNonMember(chat, posted.author(), posted.hlc())) {
        strangers.add(
            new RejectedImpl(
                posted.id().toHex(), "its author " + posted.author() + " may not write here"));
      } else if (isOfShownKind && !posted.author().equals(self)) {
        readPosition = Math.max(readPosition, posted.hlc());
      }
      Optional<ChatMessage> visible = showIfVisible(chat, message);
      visible.ifPresent(all::add);
      if (visible.isPresent() && isOfShownKind ? ++shown == limit : ++passed == MAX_HIDDEN) {
        return new Rows(
            withEachGapOnce(all), strangers, readPosition, message.position(), stored.hasNext());
      }
    }
    return new Rows(withEachGapOnce(all), strangers, readPosition, null, false);
  }

  /// Reports each missing message only once, at the oldest message that references it. Two devices
  /// of a user can reference the same one.
  private static List<ChatMessage> withEachGapOnce(List<ChatMessage> messages) {
    Map<Hash, ChatMessage> reporters = new HashMap<>();
    messages.stream()
        .filter(ChatMessage::missingBefore)
        .sorted()
        .forEach(one -> reporters.putIfAbsent(one.missing(), one));
    return messages.stream()
        .map(one ->
            one.missingBefore() && one != reporters.get(one.missing()) ? one.withoutGap() : one)
        .toList();
  }

  /// Searches the currently displayed text of messages. The sender's text under a mention is not
  /// searched.
  ///
  /// @param in null for all chats
  /// @param isAuthor null for all authors
  ChatPage search(
      String words,
      @Nullable Recipient in,
      @Nullable Predicate<Address> isAuthor,
      MessageFilter filter) {
    SearchWords wanted =
        (in != null || isAuthor != null) && words.isBlank()
            ? new SearchWords(List.of())
            : SearchWords.parse(words);
    List<ChatMessage> found = new ArrayList<>();
    Iterator<FullMessage> stored =
        history
            .scan(
                in == null ? null : in.chat(self),
                History.Range.of(filter),
                row -> wanted.areIn(row.posted().content().searchText()))
            .iterator();
    while (found.size() <= filter.limit() && stored.hasNext()) {
      FullMessage message = stored.next();
      Recipient chat = Recipient.of(message.attempts().getFirst().read().message(), self);
      if ((isAuthor == null || isAuthor.test(message.posted().author()))
          && test(message, () -> matches(chat, message, wanted))) {
        showIfVisible(chat, message).ifPresent(one -> found.add(one.withoutGap()));
      }
    }
    List<ChatMessage> page = found.stream().limit(filter.limit()).toList();
    String next = page.size() < found.size() ? page.getLast().position().toString() : null;
    return new ChatPageImpl(page, List.of(), next, null, 0, false);
  }

  private boolean matches(Recipient chat, FullMessage message, SearchWords wanted) {
    MessageView view = message.view(facts(chat), nowMs);
    return message.attempts().getFirst().isShown()
        && view.state() == MessageView.State.SHOWN
        && !(view.content() instanceof Content.Unreadable)
        && wanted.areIn(
            Markdown.withLabels(view.content().searchText(), view.content().markup(), _ -> " "));
  }

  /// Whether a change has an effect, or may have one when its target arrives.
  boolean mayApply(Recipient chat, Posted change) {
    if (change.content() instanceof Content.Response) {
      // Ignores responses other than votes, which this version does not interpret.
      return false;
    }
    // Avoids loading all other votes for each vote, which would take quadratic time.
    BiFunction<Hash, Hash, FullMessage> find =
        change.content() instanceof Content.Vote ? history::findUnchanged : history::find;
    return change.content().targets().stream()
        .map(id -> find.apply(chat.chat(self), id))
        .anyMatch(text ->
            text == null
                || text.posted().content() instanceof Content.Unreadable
                || applies(chat, change.retargeted(text.posted().id()), text));
  }

  private boolean applies(Recipient chat, Posted change, FullMessage text) {
    if (change.content() instanceof Content.Delete) {
      return MessageView.deletes(change, text.posted(), facts(chat));
    }
    List<Posted> relevant = new ArrayList<>(text.changes());
    relevant.removeIf(other -> other.id().equals(change.id()) || !affectsVisibility(other));
    MessageView before = MessageView.of(text.posted(), relevant, facts(chat), nowMs);
    relevant.add(change);
    MessageView after = MessageView.of(text.posted(), relevant, facts(chat), nowMs);
    boolean revokes =
        change.content() instanceof Content.Reaction it && it.emoji().isEmpty()
            || change.content() instanceof Content.Vote vote
                && vote.options().isEmpty()
                && !after.votes().byOption().isEmpty();
    return after.state() == MessageView.State.SHOWN && (revokes || !after.equals(before));
  }

  private static boolean affectsVisibility(Posted change) {
    return change.content() instanceof Content.Delete
        || change.content() instanceof Content.Restore;
  }

  /// Returns the newest user-visible message of a chat.
  @Nullable FullMessage newest(Recipient chat) {
    return shown(
            chat,
            history.scan(chat.chat(self), History.Range.NEWEST_FIRST).limit(MAX_HIDDEN_FOR_PREVIEW))
        .findFirst()
        .orElse(null);
  }

  /// Returns the HLC timestamp at which the user's current membership began; 0 in a dialog or if
  /// unknown.
  long joined(Recipient chat) {
    return facts(chat).group() == null
        ? 0
        : requireNonNull(facts(chat).group()).membership(self).since();
  }

  /// Returns the HLC timestamp after which the messages of a chat can be unread.
  private long unreadAfter(StoredChat chat) {
    return Math.max(chat.readPosition, chat.membershipStart(joined(chat.recipient)));
  }

  /// Returns the texts that wait for their keys, and that a read position would confirm. That
  /// includes those of an earlier membership, although they are not unread.
  List<StoredMessage> skippedBy(Recipient with, long position) {
    StoredChat chat = stored(with);
    long after = unreadAfter(chat);
    return history.skippedBy(
        with.chat(self),
        position,
        hlc -> hlc > after || hlc > chat.readPosition && facts(with).wasMember(self, hlc));
  }

  /// Whether the user has accepted a chat, on any device.
  boolean isAccepted(StoredChat chat) {
    SharedSettings settings = blocking.settings();
    return chat.isAccepted
        || settings.isAccepted(chat.recipient, 0)
            && settings.isAccepted(chat.recipient, joined(chat.recipient));
  }

  Conversation row(StoredChat chat) {
    Recipient with = chat.recipient;
    GroupState group = facts(with).group();
    FullMessage newest = newest(with);
    int unread = unread(chat);
    return new ConversationImpl(
        with.chat(self),
        group == null ? chat.kind : group.requireGroup().kind(),
        with instanceof Recipient.Peer peer ? peer.address() : null,
        group == null ? "" : group.requireGroup().title(),
        isAccepted(chat),
        newest == null ? chat.listedHlc : newest.posted().hlc(),
        newest == null
            ? null
            : attempt(newest, () -> preview(newest, newest.view(facts(with), nowMs))).orElse(null),
        Math.min(MAX_UNREAD, unread),
        unread > MAX_UNREAD
            || unread > 0 && unread == chat.listedUnread && chat.isListedUnreadCapped,
        chat.readPosition,
        chat.peerRead);
  }

  private static Preview preview(FullMessage message, MessageView view) {
    Posted posted = message.posted();
    Draft draft;
    if (view.state() != MessageView.State.SHOWN) {
      draft = new Content.Delete(List.of(posted.id())).toDraft();
    } else {
      draft =
          view.content() instanceof Content.Text text
              ? text.toDraft()
              : Draft.of(message.read().message());
    }
    return new PreviewImpl(
        posted.id(),
        posted.author(),
        posted.ts(),
        posted.hlc(),
        draft.type(),
        draft.text(),
        draft.control());
  }

  /// Counts the unread messages of a chat, using the node's count for those not fetched yet.
  private int unread(StoredChat chat) {
    Recipient with = chat.recipient;
    long after = Math.max(unreadAfter(chat), blocking.settings().deletedUpTo(with));
    History.Range later = new History.Range(new Position(after, -1).next(), Position.END, false);
    List<FullMessage> stored =
        unreadAmong(with, history.scan(with.chat(self), later).limit(MAX_HIDDEN))
            .limit(MAX_UNREAD + 1)
            .toList();
    long late =
        unreadAmong(with, history.unseen(with.chat(self)).stream())
            .filter(one -> one.posted().hlc() <= after)
            .count();
    boolean hasAll =
        (chat.hasBeginning || chat.completeTo != 0 && chat.completeFrom <= after)
            && chat.completeTo >= chat.listedHlc;
    long listed =
        hasAll || after >= chat.listedHlc
            ? 0
            : chat.listedUnread
                + stored.stream().filter(one -> one.posted().hlc() > chat.listedHlc).count();
    return (int) Math.min(Integer.MAX_VALUE, late + Math.max(stored.size(), listed));
  }

  private Stream<FullMessage> unreadAmong(Recipient chat, Stream<FullMessage> stored) {
    return shown(chat, stored)
        .filter(one -> one.posted().isText() && !one.posted().author().equals(self))
        .filter(one ->
            test(one, () -> one.view(facts(chat), nowMs).state() == MessageView.State.SHOWN));
  }
}
