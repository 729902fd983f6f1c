package dev.parley.libp2p.kad;

import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.sim.SimSwarm;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// A proven peer that speaks Kademlia and answers what it likes.
final class Liar {

  private static final String PROTOCOL = KademliaOptions.DEFAULT.protocol();

  final SimSwarm.Node node;
  int asked;

  private Liar(SimSwarm.Node node) {
    this.node = node;
  }

  /// Answers each request with the bytes of a message.
  static Liar answering(SimSwarm.Node node, Function<KademliaMessage, byte[]> answer) {
    Liar liar = new Liar(node);
    node.host()
        .handle(PROTOCOL, new StreamLimits(1_000, 1_000), stream -> liar.answer(stream, answer));
    return liar;
  }

  private void answer(Stream stream, Function<KademliaMessage, byte[]> answer) {
    FramedStream frames =
        new FramedStream(stream, FramedStream.Prefix.VARINT, KademliaMessage.MAX_READ);
    frames.handler(request -> {
      asked++;
      frames.write(Buffer.buffer(answer.apply(KademliaMessage.decode(request.getBytes()))));
    });
    stream.endHandler(_ -> stream.end());
  }

  /// Does with each stream and request whatever it likes.
  static Liar doing(SimSwarm.Node node, BiConsumer<Stream, KademliaMessage> act) {
    Liar liar = new Liar(node);
    node.host()
        .handle(
            PROTOCOL,
            new StreamLimits(1_000, 1_000),
            stream ->
                new FramedStream(stream, FramedStream.Prefix.VARINT, KademliaMessage.MAX_READ)
                    .handler(request -> {
                      liar.asked++;
                      act.accept(stream, KademliaMessage.decode(request.getBytes()));
                    }));
    return liar;
  }

  static byte[] telling(List<KademliaMessage.Peer> peers) {
    return KademliaMessage.answer(KademliaMessage.Type.FIND_NODE, peers).encode();
  }

  static KademliaMessage.Peer peer(PeerId id, Multiaddr... addresses) {
    return new KademliaMessage.Peer(id, List.of(addresses), false);
  }
}
