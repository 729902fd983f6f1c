package dev.parley.client.devices;

import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.UserSecret;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An immutable snapshot of the settings that are synced between a user's devices.
public final class SharedSettings {

  /// The end time of a permanent mute.
  public static final Instant ALWAYS = Instant.ofEpochMilli(MapEntry.LATEST);

  /// The settings of a new account.
  public static final SharedSettings NONE = new SharedSettings(new MapState());

  static final Bytes READ_RECEIPTS = Bytes.of("read_receipts".getBytes(StandardCharsets.US_ASCII));
  static final Bytes FALSE = Bytes.of("false".getBytes(StandardCharsets.US_ASCII));

  final MapState state;

  SharedSettings(MapState state) {
    this.state = state;
  }

  /// Returns the settings in the verified messages of a user's own dialog, for a reader that is not
  /// one of the user's devices, and so must send nothing.
  public static SharedSettings of(Stream<Message> ownDialog, UserSecret secret, long nowMs) {
    MapState state = new MapState();
    ownDialog.forEach(message -> {
      long ts = message.signed().originTs();
      secret
          .decryptOwn(message)
          .filter(draft -> draft.type() == ReadMessage.SHARED_SETTINGS)
          .stream()
          .flatMap(draft -> MapEntry.in(draft.text(), draft.control(), ts).stream())
          .forEach(entry -> state.merge(entry, ts, nowMs));
    });
    return new SharedSettings(state);
  }

  /// Returns the size of the entries in their stored form.
  public int sizeInBytes() {
    return state.encode().length();
  }

  /// The blocked users, ordered by address.
  public Set<Address> blocked() {
    return people(EntryKind.BLOCKED, Function.identity()).keySet();
  }

  /// The users whose dialogs the user has accepted, each with the time of an activity in it.
  public Map<Address, Instant> contacts() {
    return people(EntryKind.ACCEPTED, row -> Instant.ofEpochMilli(row.entry().time()));
  }

  /// The user's own names for people. They are private, and not escaped.
  public Map<Address, String> nicknames() {
    return people(EntryKind.NAME, row -> new String(row.effect().view(), StandardCharsets.UTF_8));
  }

  /// When the user compared the safety number with somebody.
  public Optional<Instant> verifiedAt(Address user) {
    return number(EntryKind.VERIFIED, user).map(Instant::ofEpochMilli);
  }

  public boolean isMuted(Recipient chat, Instant now) {
    return number(EntryKind.MUTED, key(chat)).orElse(0L) > now.toEpochMilli();
  }

  /// When the user pinned a chat. List the earliest pin first.
  public Optional<Instant> pinnedAt(Recipient chat) {
    return number(EntryKind.PINNED, key(chat)).map(Instant::ofEpochMilli);
  }

  /// Whether a chat is archived. A later message unarchives it, unless it is muted.
  ///
  /// @param newestHlc the HLC timestamp of its newest message, or 0
  public boolean isArchived(Recipient chat, long newestHlc, Instant now) {
    return number(EntryKind.ARCHIVED, key(chat))
        .filter(upTo -> pinnedAt(chat).isEmpty() && (newestHlc <= upTo || isMuted(chat, now)))
        .isPresent();
  }

  /// Returns a sort key that puts pinned chats first and archived chats last, and is equal for all
  /// others.
  public long rank(Recipient chat, long newestHlc, Instant now) {
    return isArchived(chat, newestHlc, now)
        ? Long.MAX_VALUE
        : pinnedAt(chat).orElse(ALWAYS).toEpochMilli();
  }

  /// Whether others may learn what the user has read, and when the user types.
  public boolean readReceipts() {
    return !state.value(EntryKind.SETTING, READ_RECEIPTS).equals(FALSE);
  }

  /// Whether this device has changes that it could not send yet.
  public boolean hasUnsent() {
    return state.rows.values().stream().anyMatch(row -> row.sent() == 0);
  }

  /// Whether the user has accepted a chat.
  ///
  /// @param joined the HLC timestamp at which the user's group membership began; 0 for a dialog
  public boolean isAccepted(Recipient chat, long joined) {
    return number(EntryKind.ACCEPTED, key(chat)).orElse(-1L) >= joined;
  }

  /// Whether the user has deleted a chat after a time, and it has not returned to the list.
  public boolean isUnlisted(Recipient chat, long sinceMs) {
    MapState.Row row = state.row(EntryKind.DELETED, key(chat));
    return row != null
        && !row.effect().isEmpty()
        && !Deletion.of(row.effect()).hasReturned()
        && row.entry().time() >= sinceMs;
  }

  /// The HLC timestamp up to which the user has deleted all messages of a chat; -1 for none.
  public long deletedUpTo(Recipient chat) {
    return number(EntryKind.DELETED, key(chat)).orElse(-1L);
  }

  /// The HLC timestamps of messages after [#deletedUpTo] that were also deleted with the chat.
  public List<Long> deletedHlcs(Recipient chat) {
    Bytes value = state.value(EntryKind.DELETED, key(chat));
    return value.isEmpty()
        ? List.of()
        : Deletion.of(value).singles().stream().map(EntryKind::u64).toList();
  }

  /// Returns the chats that have new deletions compared with an earlier snapshot.
  public List<Recipient> deletedSince(SharedSettings earlier) {
    List<Recipient> chats = new ArrayList<>();
    for (MapState.Row row : state.rows(EntryKind.DELETED)) {
      Bytes key = row.entry().key();
      Bytes before = earlier.state.value(EntryKind.DELETED, key);
      boolean isMore = before.isEmpty() || Deletion.of(row.effect()).exceeds(Deletion.of(before));
      if (isMore && key.length() == Address.LENGTH) {
        chats.add(new Recipient.Peer(Address.of(key.view())));
      } else if (isMore && key.length() == Hash.LENGTH) {
        chats.add(new Recipient.Group(Hash.of(key.view())));
      }
    }
    return chats;
  }

  /// The message that has set the timer of a dialog. The map does not say who wrote it.
  public Optional<Posted> timer(Address peer) {
    ByteBuffer in = ByteBuffer.wrap(state.value(EntryKind.TIMER, peer).view());
    if (!in.hasRemaining()) {
      return Optional.empty();
    }
    long ts = in.getLong();
    Hash id = Hash.of(MapEntry.take(in, Hash.LENGTH).view());
    Content timer = new Content.Timer(Duration.ofSeconds(Integer.toUnsignedLong(in.getInt())));
    return Optional.of(new Posted(id, peer, ts, 0, false, true, timer, 0, null));
  }

  /// Maps old keys to their accepted successors. An entry is valid only while the roster confirms
  /// it.
  public Map<Address, Address> newKeys() {
    return people(EntryKind.NEW_KEY, row -> Address.of(row.effect().view()));
  }

  /// The user's previous addresses. An entry is valid only if that address is no longer in the
  /// roster.
  public Set<Address> formerKeys() {
    return people(EntryKind.FORMER_KEY, Function.identity()).keySet();
  }

  /// Whether the user has deleted a message together with its chat. A null author stands for any.
  public boolean isDeleted(Recipient chat, long hlc, @Nullable Address author) {
    Bytes value = state.value(EntryKind.DELETED, key(chat));
    return !value.isEmpty() && Deletion.of(value).covers(hlc, author);
  }

  private Optional<Long> number(EntryKind kind, Bytes key) {
    Bytes value = state.value(kind, key);
    return value.isEmpty() ? Optional.empty() : Optional.of(EntryKind.u64(value));
  }

  private <T> Map<Address, T> people(EntryKind kind, Function<MapState.Row, T> value) {
    Map<Address, T> found = new TreeMap<>();
    for (MapState.Row row : state.rows(kind)) {
      if (row.entry().key().length() == Address.LENGTH) {
        found.put(Address.of(row.entry().key().view()), value.apply(row));
      }
    }
    return found;
  }

  static Bytes key(Recipient chat) {
    return switch (chat) {
      case Recipient.Peer(var peer) -> peer;
      case Recipient.Group(var group) -> group;
    };
  }
}
