package dev.parley.node;

import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// Messages of made-up keys, as the operator of a hostile node can store them.
public final class Flood {

  private static final int JUNK_BYTES = 60_000;

  private Flood() {}

  public static Future<?> store(Vertx vertx, Parley node, Address victim, long bytes) {
    Random random = new Random(bytes);
    List<SignedRecord> records = new ArrayList<>();
    long ts = System.currentTimeMillis() - 60_000;
    for (int i = 0; i < bytes / JUNK_BYTES; i++) {
      byte[] junk = new byte[JUNK_BYTES];
      random.nextBytes(junk);
      records.add(
          new RequestSigner(SigningKey.random(), SigningString.PLAIN, node.peerId())
              .record(ts, signed -> Message.dialog(victim, 0, "", Bytes.of(junk), signed))
              .withHlc(Hlc.of(ts, i)));
    }
    Submission submission = new Submission(records, Source.REPLICA, false);
    return vertx.eventBus().request(Addresses.of(node.peerId()).writer(), submission);
  }
}
