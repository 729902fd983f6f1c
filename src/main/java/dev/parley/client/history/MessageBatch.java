package dev.parley.client.history;

import dev.parley.client.Content;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.history.SealedLog.Batch;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.CborOutput;
import dev.parley.protocol.CborReader;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Directive;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Message;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.Signed;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Encodes messages as batches, in CBOR. The summary of a batch has the fields that queries filter
 * by: the chats, and the texts after {@link SearchWords#fold}. The body has all other fields, and
 * is the larger part.
 *
 * <p>The summary of a change also has the beginnings of its targets' ids, and that of an erased
 * message the beginning of its own. Changes have batches of their own, so that a page decrypts only
 * those that concern it.
 */
final class MessageBatch {

  /** A batch ends when its summary or body reaches this size. */
  private static final int BYTES = 64 * 1024;

  private static final int MAX_SMALL = 64;
  private static final int MAX_FOLDED = 3 * SearchWords.MAX_FOLDED;

  private static final long[] NO_IDS = {};

  private MessageBatch() {}

  /**
   * What the summary says of one message.
   *
   * @param ids see {@link #prefix}; empty for a message that is neither a change nor erased
   * @param text after {@link SearchWords#fold}
   */
  record Summary(Hash chat, long[] ids, boolean isChange, String text) {

    boolean refersTo(Set<Long> prefixes) {
      for (long id : ids) {
        if (prefixes.contains(id)) {
          return true;
        }
      }
      return false;
    }
  }

  /** The beginning of an id. */
  static long prefix(Hash id) {
    return ByteBuffer.wrap(id.view()).getLong();
  }

  /** Encodes messages, grouped by chat. */
  static List<Batch> encode(List<Kept> messages) {
    List<Batch> batches = new ArrayList<>();
    encode(messages.stream().filter(kept -> !kept.isChange()), batches);
    encode(messages.stream().filter(Kept::isChange), batches);
    return batches;
  }

  private static void encode(Stream<Kept> messages, List<Batch> batches) {
    CborOutput summary = new CborOutput(256);
    CborOutput body = new CborOutput(512);
    Hash chat = null;
    for (Kept kept : messages.sorted(Comparator.comparing(Kept::chat)).toList()) {
      if (kept.chat().equals(chat)) {
        summary.nil();
      } else {
        summary.bytes(kept.chat());
      }
      chat = kept.chat();
      write(summary, body, kept);
      if (summary.size() >= BYTES || body.size() >= BYTES) {
        batches.add(new Batch(summary.toArray(), body.toArray()));
        summary = new CborOutput(BYTES);
        body = new CborOutput(BYTES);
        chat = null;
      }
    }
    if (chat != null) {
      batches.add(new Batch(summary.toArray(), body.toArray()));
    }
  }

  private static void write(CborOutput summary, CborOutput body, Kept kept) {
    Posted.Erased erased = kept.erased();
    write(body, kept.read());
    if (kept.isChange()) {
      summary.nil();
      summary.bool(true).bytes(prefixes(kept.targets()));
      body.uint(kept.posted().receivedAt());
    } else if (erased != null) {
      summary.nil();
      summary.bool(false).bytes(prefixes(List.of(kept.id())));
      body.bool(erased.hasDisappeared()).uint(erased.disappearsAt());
      body.bytes(erased.admin() == null ? Bytes.EMPTY : erased.admin());
    }
    summary.text(SearchWords.fold(kept.posted().content().searchText()));
  }

  private static Bytes prefixes(List<Hash> ids) {
    ByteBuffer out = ByteBuffer.allocate(ids.size() * Long.BYTES);
    ids.forEach(id -> out.putLong(prefix(id)));
    return Bytes.of(out.array());
  }

  /** Whether a file needs compaction: many small batches, one per live message, slow down reads. */
  static boolean needsCompaction(int batches, long bytes) {
    return batches > MAX_SMALL + 2 * bytes / BYTES;
  }

  /** Whether a batch has a message that is wanted. */
  static boolean matches(byte[] summaries, Predicate<Summary> wanted) {
    CborReader in = new CborReader(summaries);
    for (Summary summary = null; !in.atEnd(); ) {
      summary = summary(in, summary);
      if (wanted.test(summary)) {
        return true;
      }
    }
    return false;
  }

  /** The messages that are wanted. */
  static List<Kept> decode(Batch batch, Predicate<Summary> wanted) {
    List<Kept> messages = new ArrayList<>();
    CborReader summaries = new CborReader(batch.summary());
    CborReader body = new CborReader(batch.body());
    for (Summary summary = null; !summaries.atEnd(); ) {
      summary = summary(summaries, summary);
      Kept kept = kept(summary, body);
      if (wanted.test(summary)) {
        messages.add(kept);
      }
    }
    return messages;
  }

  private static Summary summary(CborReader in, Summary before) {
    Hash chat = in.nil() ? before.chat() : Hash.of(in.bytes(Hash.LENGTH));
    if (!in.nil()) {
      return new Summary(chat, NO_IDS, false, in.text(MAX_FOLDED));
    }
    boolean isChange = in.bool();
    byte[] prefixes = in.bytes(Content.Delete.MAX_TARGETS * Long.BYTES);
    long[] ids = new long[prefixes.length / Long.BYTES];
    ByteBuffer.wrap(prefixes).asLongBuffer().get(ids);
    return new Summary(chat, ids, isChange, in.text(MAX_FOLDED));
  }

  private static Kept kept(Summary summary, CborReader in) {
    ReadMessage read = read(summary.chat(), in);
    if (summary.isChange()) {
      return new Kept(read, in.uint(), null);
    } else if (summary.ids().length == 0) {
      return new Kept(read, 0, null);
    }
    boolean hasDisappeared = in.bool();
    long disappearsAt = in.uint();
    byte[] admin = in.bytes(Address.LENGTH);
    return new Kept(
        read,
        0,
        new Posted.Erased(
            hasDisappeared, admin.length == 0 ? null : Address.of(admin), disappearsAt));
  }

  private static void write(CborOutput out, ReadMessage read) {
    Message message = read.message();
    Signed signed = message.signed();
    out.bytes(message.key()).uint(message.kind().ordinal());
    out.bytes(message.peer() == null ? Bytes.EMPTY : message.peer());
    out.uint(message.type()).text(message.textUtf8()).bytes(message.control());
    out.bytes(signed.author()).uint(signed.originTs()).bytes(signed.origin());
    out.uint(signed.version()).bytes(signed.signature()).uint(signed.hlc());
    out.nil().bool(read.protection() instanceof Protection.Encrypted).bool(read.isShared());
    out.bytes(message.directive().encode());
  }

  private static ReadMessage read(Hash chat, CborReader in) {
    Hash id = Hash.of(in.bytes(Hash.LENGTH));
    ChatKind kind = ChatKind.of(in.uint(255));
    byte[] address = in.bytes(Address.LENGTH);
    Address peer = address.length == 0 ? null : Address.of(address);
    int type = in.uint(255);
    byte[] text = in.trustedUtf8(Limits.TEXT_BYTES);
    Bytes control = Bytes.of(in.bytes(Limits.CONTROL_BYTES));
    Signed signed =
        new Signed(
            Address.of(in.bytes(Address.LENGTH)),
            in.uint(),
            NodeId.of(in.bytes(NodeId.LENGTH)),
            in.uint(255),
            Signature.of(in.bytes(Signature.LENGTH)),
            in.uint());
    boolean isCurrentForm = in.nil();
    boolean isEncrypted = in.bool();
    boolean isShared = isCurrentForm && in.bool();
    Directive directive =
        isCurrentForm ? Directive.decode(in.bytes(Limits.CONTROL_BYTES)) : Directive.NONE;
    if (isEncrypted && !isCurrentForm) {
      // An earlier version stored three remarks about the readers here.
      in.skip();
      in.skip();
      in.skip();
    }
    Message message = Message.stored(id, chat, kind, peer, type, text, control, directive, signed);
    return new ReadMessage(
        message, message, isEncrypted ? new Protection.Encrypted(isShared) : new Protection.None());
  }
}
