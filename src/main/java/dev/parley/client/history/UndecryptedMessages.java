package dev.parley.client.history;

import dev.parley.base.Malformed;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.CborOutput;
import dev.parley.protocol.CborReader;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import dev.parley.protocol.RecordCodec;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The messages whose key the device lacks, so that they can be opened when it comes, even if nodes
 * have deleted them by then. Several processes may use the store. The methods block.
 */
public final class UndecryptedMessages {

  /** The limit for a chat. Above it, the author who takes the most room loses the oldest. */
  private static final int MAX_BYTES = 2 * 1024 * 1024;

  private static final int RECORD_BYTES = 256;

  private final DeviceStore store;
  private final LongSupplier clock;

  UndecryptedMessages(DeviceStore store, LongSupplier clock) {
    this.store = store;
    this.clock = clock;
  }

  /** The stored records of a chat; none if its file is damaged. */
  public List<Message> of(Hash chat) {
    try {
      return List.copyOf(decode(store.child(chat.toHex()).read()).values());
    } catch (Malformed e) {
      return List.of();
    }
  }

  /**
   * Adds the undecrypted ones among messages of a chat, and removes those that the others erase.
   */
  void add(Hash chat, List<Kept> messages) {
    List<Message> added =
        messages.stream()
            .map(Kept::read)
            .filter(ReadMessage::awaitsKey)
            .map(ReadMessage::record)
            .toList();
    List<Posted> deletes =
        messages.stream().filter(Kept::isDelete).map(Kept::posted).filter(Posted::erases).toList();
    if (added.isEmpty() && (deletes.isEmpty() || of(chat).isEmpty())) {
      return;
    }
    change(
        chat,
        all -> {
          added.forEach(message -> all.put(message.key(), message));
          deletes.forEach(
              delete ->
                  delete
                      .directive()
                      .erases()
                      .forEach(
                          id ->
                              all.computeIfPresent(
                                  id,
                                  (same, message) ->
                                      message.author().equals(delete.author()) ? null : message)));
          limit(all);
        });
  }

  public void removeIf(Hash chat, Predicate<Message> unwanted) {
    if (of(chat).stream().anyMatch(unwanted.or(this::hasDisappeared))) {
      change(chat, all -> all.values().removeIf(unwanted));
    }
  }

  private boolean hasDisappeared(Message message) {
    return message.directive().until() != 0 && message.directive().until() <= clock.getAsLong();
  }

  private static void limit(Map<Hash, Message> all) {
    Map<Address, Deque<Message>> byAuthor = new HashMap<>();
    Map<Address, Long> bytes = new HashMap<>();
    for (Message message :
        all.values().stream().sorted(Comparator.comparingLong(Message::hlc)).toList()) {
      byAuthor.computeIfAbsent(message.author(), any -> new ArrayDeque<>()).add(message);
      bytes.merge(message.author(), size(message), Long::sum);
    }
    for (long total = bytes.values().stream().mapToLong(Long::longValue).sum();
        total > MAX_BYTES; ) {
      Address largest = Collections.max(bytes.entrySet(), Map.Entry.comparingByValue()).getKey();
      Message oldest = all.remove(byAuthor.get(largest).remove().key());
      bytes.merge(largest, -size(oldest), Long::sum);
      total -= size(oldest);
    }
  }

  private static long size(Message message) {
    return RECORD_BYTES + message.contentBytes();
  }

  private void change(Hash chat, Consumer<Map<Hash, Message>> change) {
    try {
      store
          .child(chat.toHex())
          .update(
              stored -> {
                Map<Hash, Message> all = decode(stored);
                change.accept(all);
                all.values().removeIf(this::hasDisappeared);
                Bytes encoded =
                    Bytes.of(
                        new CborOutput(16)
                            .array(all.size())
                            .toArray(all.values().stream().map(RecordCodec::encode).toList()));
                return encoded.equals(stored) ? stored : encoded;
              });
    } catch (Malformed e) {
      // A damaged file must not keep the other messages from being stored. Nodes still have these.
    }
  }

  private static Map<Hash, Message> decode(Bytes stored) {
    Map<Hash, Message> all = new LinkedHashMap<>();
    CborReader in = new CborReader(stored.view());
    for (int left = stored.isEmpty() ? 0 : in.array(); left > 0; left--) {
      Message message = (Message) RecordCodec.read(Domain.MESSAGES, in);
      all.put(message.key(), message);
    }
    return all;
  }
}
