package dev.parley.client.history;

import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.history.SealedLog.Batch;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.CborOutput;
import dev.parley.protocol.CborReader;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Message;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.Signed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Encodes messages as batches, in CBOR. The summary of a batch has the fields that queries filter
 * by: the chats, and the texts after {@link SearchWords#fold}. The body has all other fields, and
 * is the larger part.
 */
final class MessageBatch {

  /** A batch ends when its summary or body reaches this size. */
  private static final int BYTES = 64 * 1024;

  private static final int MAX_SMALL = 64;
  private static final int MAX_FOLDED = 3 * SearchWords.MAX_FOLDED;

  private MessageBatch() {}

  /** Encodes messages, grouped by chat. */
  static List<Batch> encode(List<ReadMessage> messages) {
    List<Batch> batches = new ArrayList<>();
    CborOutput summary = new CborOutput(256);
    CborOutput body = new CborOutput(512);
    Hash chat = null;
    List<ReadMessage> byChat =
        messages.stream().sorted(Comparator.comparing(read -> read.message().chat())).toList();
    for (ReadMessage read : byChat) {
      Message message = read.message();
      if (message.chat().equals(chat)) {
        summary.nil();
      } else {
        summary.bytes(message.chat());
      }
      chat = message.chat();
      summary.text(SearchWords.fold(read.content().searchText()));
      write(body, read);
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
    return batches;
  }

  /** Whether a file needs compaction: many small batches, one per live message, slow down reads. */
  static boolean needsCompaction(List<Batch> batches) {
    long bytes =
        batches.stream().mapToLong(batch -> batch.summary().length + batch.body().length).sum();
    return batches.size() > MAX_SMALL + 2 * bytes / BYTES;
  }

  /**
   * Whether a batch has a message that is wanted.
   *
   * @param wanted gets the chat and the folded text
   */
  static boolean matches(byte[] summary, BiPredicate<Hash, String> wanted) {
    CborReader in = new CborReader(summary);
    Hash chat = null;
    while (!in.atEnd()) {
      chat = in.nil() ? chat : Hash.of(in.bytes(Hash.LENGTH));
      if (wanted.test(chat, in.text(MAX_FOLDED))) {
        return true;
      }
    }
    return false;
  }

  /** The messages that are wanted. */
  static List<ReadMessage> decode(Batch batch, BiPredicate<Hash, String> wanted) {
    List<ReadMessage> messages = new ArrayList<>();
    CborReader summary = new CborReader(batch.summary());
    CborReader body = new CborReader(batch.body());
    Hash chat = null;
    while (!summary.atEnd()) {
      chat = summary.nil() ? chat : Hash.of(summary.bytes(Hash.LENGTH));
      ReadMessage read = read(chat, body);
      if (wanted.test(chat, summary.text(MAX_FOLDED))) {
        messages.add(read);
      }
    }
    return messages;
  }

  private static void write(CborOutput out, ReadMessage read) {
    Message message = read.message();
    Signed signed = message.signed();
    out.bytes(message.key()).uint(message.kind().ordinal());
    out.bytes(message.peer() == null ? Bytes.EMPTY : message.peer());
    out.uint(message.type()).text(message.textUtf8()).bytes(message.control());
    out.bytes(signed.author()).uint(signed.originTs()).bytes(signed.origin());
    out.uint(signed.version()).bytes(signed.signature()).uint(signed.hlc());
    if (read.protection() instanceof Protection.Encrypted encrypted) {
      out.bool(true);
      write(out, encrypted.outsiders());
      write(out, encrypted.excluded());
      out.bool(encrypted.toReplacedKey());
    } else {
      out.bool(false);
    }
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
    Message message = Message.stored(id, chat, kind, peer, type, text, control, signed);
    Protection protection =
        in.bool()
            ? new Protection.Encrypted(addresses(in), addresses(in), in.bool())
            : new Protection.None();
    return new ReadMessage(message, message, protection);
  }

  private static void write(CborOutput out, Set<Address> addresses) {
    out.array(addresses, out::bytes);
  }

  private static Set<Address> addresses(CborReader in) {
    Set<Address> addresses = new LinkedHashSet<>();
    for (int left = in.array(); left > 0; left--) {
      addresses.add(Address.of(in.bytes(Address.LENGTH)));
    }
    return addresses;
  }
}
