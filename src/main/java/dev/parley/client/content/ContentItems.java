package dev.parley.client.content;

import dev.parley.client.content.IdentityBlob.Item;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Encodes and decodes the type-length-value items in a message's control field.
final class ContentItems {

  private static final int TARGET = 1;
  private static final int TIMER = 5;
  private static final int MENTION = 6;
  private static final int MARKDOWN = 7;
  private static final int FORWARDED = 8;
  private static final int PREVIOUS = 10;
  private static final int POLL = 11;
  private static final int VOTE = 13;
  private static final int RESPONSE = 14;
  private static final int KEYBOARD = 21;

  private static final int MAX_ITEM_BYTES = 255;

  private static final int MENTION_BYTES = 2 * Short.BYTES + Address.LENGTH;
  private static final int PREVIOUS_BYTES = Hash.LENGTH + Long.BYTES;
  private static final int VOTE_BYTES = Short.BYTES + Hash.LENGTH;

  private final List<Item> items;

  ContentItems() {
    items = new ArrayList<>();
  }

  ContentItems(Bytes control) {
    items = Item.all(control);
  }

  /// The message that a text replies to, or that a reaction or an edit changes.
  Optional<Hash> target() {
    return first(TARGET, Hash.LENGTH).map(ContentItems::hash);
  }

  List<Hash> targets() {
    return all(TARGET, Hash.LENGTH, Content.Delete.MAX_TARGETS).stream()
        .map(ContentItems::hash)
        .toList();
  }

  Optional<Duration> timer() {
    return first(TIMER, Integer.BYTES)
        .map(in -> Duration.ofSeconds(Integer.toUnsignedLong(in.getInt())));
  }

  boolean isForwarded() {
    return first(FORWARDED, 0).isPresent();
  }

  Optional<Content.Previous> previous() {
    return first(PREVIOUS, PREVIOUS_BYTES)
        .map(in -> new Content.Previous(hash(in), in.getLong()))
        .filter(previous -> previous.ts() >= 0 && previous.ts() <= Hlc.MAX_PHYSICAL_MS);
  }

  Optional<Poll> poll(String text) {
    return first(POLL, 1)
        .map(ByteBuffer::get)
        .filter(several -> several == 0 || several == 1)
        .flatMap(several -> Poll.parse(text, several == 1));
  }

  /// Returns item 15, if it makes this text an event.
  Optional<Item> eventItem(String text) {
    return first(TextFormat.EVENT_ITEM).filter(item -> TextFormat.isEvent(text, item));
  }

  /// Returns item 17, if it makes this text an invitation to a call.
  Optional<Item> callItem(String text) {
    return first(TextFormat.CALL_ITEM)
        .filter(item -> !isForwarded() && TextFormat.isCall(text, item));
  }

  /// Parses a response. The short form of a vote takes precedence.
  Optional<Content.Response> response(Hash target) {
    return first(VOTE, VOTE_BYTES)
        .map(in -> shortResponse(target, in))
        .or(() ->
            first(RESPONSE)
                .flatMap(item -> generalResponse(target, ByteBuffer.wrap(item.value().view()))));
  }

  private static Content.Response shortResponse(Hash target, ByteBuffer in) {
    Bytes mask = Bytes.of(take(in, Short.BYTES));
    return Content.Response.of(target, 0, Bytes.EMPTY, hash(in), mask);
  }

  private static Optional<Content.Response> generalResponse(Hash target, ByteBuffer in) {
    if (in.remaining() < 2) {
      return Optional.empty();
    }
    int kind = Byte.toUnsignedInt(in.get());
    int length = Byte.toUnsignedInt(in.get());
    if (length > Content.Response.MAX_SUB_KEY_BYTES || in.remaining() < length + Hash.LENGTH) {
      return Optional.empty();
    }
    Bytes subKey = Bytes.of(take(in, length));
    return Optional.of(
        Content.Response.of(target, kind, subKey, hash(in), Bytes.of(take(in, in.remaining()))));
  }

  Markup markup(String text) {
    return Markup.of(first(MARKDOWN, 0).isPresent(), mentions(text))
        .withKeyboard(keyboard().orElse(null));
  }

  /// Parses the keyboard, which is split over as many items as it needs.
  private Optional<Keyboard> keyboard() {
    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    items.stream()
        .filter(item -> item.type() == KEYBOARD)
        .forEach(item -> joined.writeBytes(item.value().view()));
    return Keyboard.parse(joined.toByteArray());
  }

  /// Parses the mentions, dropping those that are empty, exceed the text, split a character or
  /// overlap an earlier one.
  private List<Mention> mentions(String text) {
    List<ByteBuffer> values = all(MENTION, MENTION_BYTES, Markup.MAX_MENTIONS);
    if (values.isEmpty()) {
      return List.of();
    }
    int[] indexes = indexes(text);
    List<Mention> mentions = new ArrayList<>();
    for (ByteBuffer in : values) {
      int from = Short.toUnsignedInt(in.getShort());
      int to = from + Short.toUnsignedInt(in.getShort());
      if (to == from || to >= indexes.length || indexes[from] < 0 || indexes[to] < 0) {
        continue;
      }
      int start = indexes[from];
      int end = indexes[to];
      if (mentions.stream().noneMatch(other -> start < other.end() && other.start() < end)) {
        mentions.add(new Mention(start, end, Address.of(take(in, Address.LENGTH))));
      }
    }
    return mentions;
  }

  /// For each offset in the UTF-8 of a text, the index in the string; -1 inside a character.
  private static int[] indexes(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int[] indexes = new int[bytes.length + 1];
    Arrays.fill(indexes, -1);
    int index = 0;
    for (int offset = 0; offset < bytes.length; offset++) {
      if ((bytes[offset] & 0xc0) != 0x80) {
        indexes[offset] = index;
        index += (bytes[offset] & 0xff) >= 0xf0 ? 2 : 1;
      }
    }
    indexes[bytes.length] = index;
    return indexes;
  }

  private Optional<Item> first(int type) {
    return items.stream().filter(item -> item.type() == type).findFirst();
  }

  /// Returns the value of the first item of a type. Later items are ignored, even if the first is
  /// malformed.
  private Optional<ByteBuffer> first(int type, int length) {
    List<ByteBuffer> values = all(type, length, 1);
    return values.isEmpty() ? Optional.empty() : Optional.of(values.getFirst());
  }

  /// Returns the values of the first `limit` items of a type, skipping those of the wrong length.
  private List<ByteBuffer> all(int type, int length, int limit) {
    List<ByteBuffer> values = new ArrayList<>();
    int seen = 0;
    for (Item item : items) {
      if (item.type() == type && seen++ < limit && item.value().length() == length) {
        values.add(ByteBuffer.wrap(item.value().view()));
      }
    }
    return values;
  }

  private static Hash hash(ByteBuffer in) {
    return Hash.of(take(in, Hash.LENGTH));
  }

  private static byte[] take(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  ContentItems addTargets(List<Hash> targets) {
    targets.forEach(target -> items.add(new Item(TARGET, target)));
    return this;
  }

  void addFiles(List<Attachment> files) {
    files.forEach(file -> items.addAll(Item.all(AttachmentImpl.toControl(file))));
    files.forEach(file -> AttachmentImpl.thumbnailItem(file).ifPresent(items::add));
  }

  ContentItems addTimer(Duration timer) {
    add(TIMER, ByteBuffer.allocate(Integer.BYTES).putInt((int) timer.toSeconds()));
    return this;
  }

  ContentItems addMarkup(String text, Markup markup) {
    markup.mentions().stream()
        .limit(Markup.MAX_MENTIONS)
        .forEach(mention -> addMention(text, mention));
    if (markup.markdown()) {
      items.add(new Item(MARKDOWN, Bytes.EMPTY));
    }
    Keyboard keyboard = markup.keyboard();
    if (keyboard != null) {
      ByteBuffer in = ByteBuffer.wrap(keyboard.encode().view());
      while (in.hasRemaining()) {
        items.add(new Item(KEYBOARD, Bytes.of(take(in, Math.min(in.remaining(), MAX_ITEM_BYTES)))));
      }
    }
    return this;
  }

  private void addMention(String text, Mention mention) {
    if (mention.end() > text.length()) {
      throw new IllegalArgumentException("a mention must be inside the text");
    }
    ByteBuffer out = ByteBuffer.allocate(MENTION_BYTES);
    out.putShort(utf8Length(text.substring(0, mention.start())));
    out.putShort(utf8Length(text.substring(mention.start(), mention.end())));
    add(MENTION, out.put(mention.user().view()));
  }

  private static short utf8Length(String text) {
    return (short) text.getBytes(StandardCharsets.UTF_8).length;
  }

  void addForwarded() {
    items.add(new Item(FORWARDED, Bytes.EMPTY));
  }

  void addPrevious(Content.Previous previous) {
    add(
        PREVIOUS,
        ByteBuffer.allocate(PREVIOUS_BYTES).put(previous.id().view()).putLong(previous.ts()));
  }

  void addPoll(Poll poll) {
    add(POLL, ByteBuffer.allocate(1).put((byte) (poll.several() ? 1 : 0)));
  }

  ContentItems addResponse(Content.Response response) {
    byte[] subKey = response.subKey().view();
    byte[] hash = response.hash().view();
    byte[] payload = response.payload().view();
    if (response.isVote()) {
      add(VOTE, ByteBuffer.allocate(VOTE_BYTES).put(payload).put(hash));
    } else {
      ByteBuffer out = ByteBuffer.allocate(2 + subKey.length + hash.length + payload.length);
      out.put((byte) response.kind()).put((byte) subKey.length);
      add(RESPONSE, out.put(subKey).put(hash).put(payload));
    }
    return this;
  }

  void add(Item item) {
    items.add(item);
  }

  private void add(int type, ByteBuffer value) {
    items.add(new Item(type, Bytes.of(value.array())));
  }

  Bytes encode() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    items.stream()
        .sorted(Comparator.comparingInt(Item::type))
        .forEach(item -> out.writeBytes(item.encode().view()));
    return Bytes.of(out.toByteArray());
  }
}
