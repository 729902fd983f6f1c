package dev.parley.libp2p.kad;

import dev.parley.libp2p.Stream;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.sim.SimSwarm;
import dev.parley.libp2p.wire.ProtoWriter;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;

/// A stream on which a test asks by hand.
final class RequestStream {

  final Stream stream;
  final List<KademliaMessage> answers = new ArrayList<>();
  boolean closed;

  private RequestStream(Stream stream) {
    this.stream = stream;
    stream.exceptionHandler(_ -> {});
    stream.closeHandler(_ -> closed = true);
    new FramedStream(stream, FramedStream.Prefix.VARINT, KademliaMessage.MAX_WRITTEN)
        .handler(answer -> answers.add(KademliaMessage.decode(answer.getBytes())));
  }

  static RequestStream open(SimSwarm cluster, SimSwarm.Node from, SimSwarm.Node to) {
    String protocol = KademliaOptions.DEFAULT.protocol();
    cluster.await(from.host().connect(to.address()));
    return new RequestStream(cluster.await(from.host().open(to.peerId(), protocol)));
  }

  RequestStream ask(KademliaMessage request) {
    byte[] encoded = request.encode();
    return write(frame(encoded));
  }

  RequestStream write(byte[] bytes) {
    stream.write(Buffer.buffer(bytes));
    return this;
  }

  static byte[] frame(byte[] message) {
    return Buffer.buffer()
        .appendBytes(new ProtoWriter().varint(message.length).toBytes())
        .appendBytes(message)
        .getBytes();
  }
}
