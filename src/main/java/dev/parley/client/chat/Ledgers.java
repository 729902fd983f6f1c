package dev.parley.client.chat;

import dev.parley.base.BoundedMap;
import dev.parley.client.Recipient;
import java.util.Iterator;
import java.util.Map;

/** The {@link Ledger}s of the chats that were used last. Thread-safe. */
final class Ledgers {

  private static final int MAX_CHATS = 256;
  private static final int MAX_BYTES = 2 * Ledger.MAX_BYTES;

  private final Map<Recipient, Ledger> byChat = new BoundedMap<>(MAX_CHATS);
  private Ledger last;

  synchronized Ledger of(Recipient chat) {
    Ledger ledger = byChat.computeIfAbsent(chat, key -> new Ledger());
    if (ledger != last) {
      last = ledger;
      long bytes = byChat.values().stream().mapToLong(Ledger::bytes).sum();
      for (Iterator<Ledger> oldest = byChat.values().iterator();
          bytes > MAX_BYTES && byChat.size() > 1; ) {
        bytes -= oldest.next().bytes();
        oldest.remove();
      }
    }
    return ledger;
  }
}
