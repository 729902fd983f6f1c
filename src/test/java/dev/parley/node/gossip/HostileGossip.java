package dev.parley.node.gossip;

import dev.parley.libp2p.Connection;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Publishes to a running node, without the rest of GossipSub.
public final class HostileGossip {

  private HostileGossip() {}

  /// Sends the records in one message, or the first one if the domain has no batches. For the
  /// host's loop.
  public static Future<?> publish(Connection connection, Domain domain, List<byte[]> records) {
    DomainGossip form = DomainGossip.of(domain);
    byte[] data =
        form.hasBatches()
            ? GossipCodec.encodeBatch(domain, records)
            : GossipCodec.encode(RecordCodec.decode(domain, records.getFirst()));
    Buffer message =
        field(2, data).appendBuffer(field(4, form.topic().getBytes(StandardCharsets.UTF_8)));
    Buffer rpc = withLength(field(2, message.getBytes()).getBytes());
    return connection.open(List.of("/meshsub/1.1.0")).compose(stream -> stream.end(rpc));
  }

  private static Buffer field(int number, byte[] value) {
    return Buffer.buffer().appendByte((byte) (number << 3 | 2)).appendBuffer(withLength(value));
  }

  private static Buffer withLength(byte[] value) {
    Buffer out = Buffer.buffer();
    int rest = value.length;
    for (; rest > 0x7f; rest >>>= 7) {
      out.appendByte((byte) (rest | 0x80));
    }
    return out.appendByte((byte) rest).appendBytes(value);
  }
}
