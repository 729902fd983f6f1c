package dev.parley.compat.demos.server;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.compat.demos.bus.MailBus;
import dev.parley.compat.demos.bus.MailChange;
import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.bus.MailQuery;
import dev.parley.compat.demos.bus.WaitingLetter;
import dev.parley.node.bus.Addresses;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QueueDeliveryTest {

  private static final WaitingLetter LETTER =
      new WaitingLetter(1, 0, "id", "alice", "hash", Bytes.of(new byte[1]));

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final Addresses addresses =
      Addresses.of(NodeId.ofPublicKey(ByteBuffer.allocate(33).put((byte) 2).array()));
  private final MailClient mail = new MailClient(vertx, addresses, 100);
  private final DeliveryOrder order = new DeliveryOrder();

  /// Removals that the store has not finished.
  private final BlockingQueue<Message<MailChange.Batch>> removals = new LinkedBlockingQueue<>();

  private volatile List<WaitingLetter> queue = List.of(LETTER);

  @AfterEach
  void close() {
    await(vertx.close());
  }

  @Test
  void a_received_message_is_not_sent_again_to_a_client_that_reconnects_at_once() throws Exception {
    MailBus.registerCodecs(vertx.eventBus());
    vertx
        .eventBus()
        .<MailQuery.Queue>consumer(
            MailBus.reader(addresses), query -> query.reply(letters(query.body().afterSequence())));
    vertx.eventBus().<MailChange.Batch>consumer(MailBus.writer(addresses), removals::add);

    BlockingQueue<WaitingLetter> first = connect();
    assertThat(Wait.next(first)).isEqualTo(LETTER);
    Message<MailChange.Batch> removal = Wait.next(removals);

    BlockingQueue<WaitingLetter> second = connect();
    assertThat(second.poll(100, TimeUnit.MILLISECONDS)).isNull();
    queue = List.of();
    removal.reply(new MailChange.Done(List.of(MailChange.Done.NOTHING)));
    assertThat(second.poll(100, TimeUnit.MILLISECONDS)).isNull();
  }

  private MailQuery.Letters letters(long afterSequence) {
    return new MailQuery.Letters(
        queue.stream().filter(letter -> letter.sequence() > afterSequence).toList());
  }

  /// A connection that confirms everything at once.
  private BlockingQueue<WaitingLetter> connect() {
    BlockingQueue<WaitingLetter> received = new LinkedBlockingQueue<>();
    QueueDelivery.Recipient client =
        new QueueDelivery.Recipient() {
          @Override
          public boolean isConnected() {
            return true;
          }

          @Override
          public List<Future<Void>> send(List<WaitingLetter> letters) {
            received.addAll(letters);
            return Collections.nCopies(letters.size(), Future.succeededFuture());
          }
        };
    context.runOnContext(
        _ -> new QueueDelivery(vertx, mail, order, "realm", "bob", client).start());
    return received;
  }
}
