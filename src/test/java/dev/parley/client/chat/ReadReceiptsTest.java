package dev.parley.client.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ReadReceiptsTest {

  private final Recipient group = new Recipient.Group(Hash.of(new byte[Hash.LENGTH]));
  private final Recipient dialog = new Recipient.Peer(Address.of(new byte[Address.LENGTH]));
  private final Queue<Runnable> pauses = new ArrayDeque<>();
  private final ReadReceipts receipts = new ReadReceipts(pauses::add);
  private final List<Integer> sent = new ArrayList<>();

  private void read(Recipient chat, int position) {
    receipts.send(chat, () -> Future.succeededFuture(sent.add(position)));
  }

  private void endPauses() {
    while (!pauses.isEmpty()) {
      pauses.remove().run();
    }
  }

  @Test
  void the_first_receipt_of_a_chat_goes_at_once_and_the_last_after_a_pause() {
    List.of(1, 2, 3).forEach(position -> read(group, position));
    read(dialog, 4);
    assertThat(sent).containsExactly(1, 4);
    endPauses();
    assertThat(sent).containsExactly(1, 4, 3);
  }

  @Test
  void a_flush_sends_a_waiting_receipt_once() {
    List.of(1, 2).forEach(position -> read(group, position));
    receipts.flush();
    assertThat(sent).containsExactly(1, 2);
    endPauses();
    assertThat(sent).containsExactly(1, 2);
  }
}
