package dev.parley.client.e2ee;

import dev.parley.base.MalformedException;
import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Directive;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The decrypted content of a key grant. A grant is a message addressed to its readers, with the
/// chat keys in one [Box] for each.
///
/// @param seen the first [Audience#removals] known to the grant's author
record KeyGrant(List<Hash> seen, List<ChatKey> keys) {

  static final int TYPE = 17;
  static final int MAX_KEYS = 256;
  static final int MAX_SEEN = 128;

  KeyGrant {
    seen = List.copyOf(seen.subList(0, Math.min(seen.size(), MAX_SEEN)));
  }

  /// Encrypts the grant for up to 16 readers. Skips those whose public key HPKE rejects, and
  /// returns empty if none is left.
  Optional<Draft> seal(Hash chat, Address author, Map<Address, Bytes> publicKeys) {
    Bytes head = new ByteWriter().u8(seen.size()).all(seen).toBytes();
    byte[] text = new ByteWriter().all(keys.stream().map(ChatKey::bytes).toList()).toBytes().view();
    SortedMap<Address, Bytes> boxes = new TreeMap<>();
    publicKeys.forEach((reader, publicKey) ->
        Box.seal(publicKey, info(chat, author, reader, head), text)
            .ifPresent(box -> boxes.put(reader, box)));
    ByteWriter control = new ByteWriter().bytes(head);
    boxes.values().forEach(control::sized);
    return boxes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Drafts.withDirective(
                Draft.control(TYPE, control.toBytes()), Directive.to(boxes.keySet())));
  }

  /// Decrypts a grant; empty if the message is not one, is malformed, or cannot be decrypted by
  /// this reader.
  static Optional<KeyGrant> open(
      Hash chat, Address author, Draft message, Address reader, UserSecret secret) {
    List<Address> readers = Drafts.directive(message).to();
    if (message.type() != TYPE || !readers.contains(reader)) {
      return Optional.empty();
    }
    try {
      ByteReader in = new ByteReader(message.control());
      List<Hash> seen = in.hashes(in.u8());
      List<Bytes> boxes = readers.stream().map(_ -> in.sized()).toList();
      if (seen.size() > MAX_SEEN || in.remaining() > 0) {
        return Optional.empty();
      }
      Hash info = info(chat, author, reader, new ByteWriter().u8(seen.size()).all(seen).toBytes());
      Bytes text = Box.open(secret.keyPair(), info, boxes.get(readers.indexOf(reader)));
      return Optional.of(new KeyGrant(seen, keys(text)));
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }

  private static List<ChatKey> keys(Bytes text) {
    if (text.isEmpty() || text.length() > MAX_KEYS * ChatKey.BYTES) {
      throw new MalformedException("keys", "must be 1 to " + MAX_KEYS);
    }
    List<ChatKey> keys = new ArrayList<>();
    for (ByteReader in = new ByteReader(text); in.remaining() > 0; ) {
      ChatKey.parse(in.bytes(ChatKey.BYTES)).ifPresent(keys::add);
    }
    return keys;
  }

  private static Hash info(Hash chat, Address author, Address reader, Bytes seen) {
    return ByteWriter.inDomain("parley/grant/1")
        .bytes(chat)
        .bytes(author)
        .bytes(reader)
        .bytes(seen)
        .hash();
  }
}
