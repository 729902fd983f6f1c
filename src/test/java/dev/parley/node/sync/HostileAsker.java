package dev.parley.node.sync;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Strangers who ask a running node for all that costs it most, on several streams each. Some read
/// the answers, and some never do.
public final class HostileAsker {

  private static final int PEERS = 12;
  private static final int ROUNDS = 2;
  private static final List<Range> ALL = List.of(Range.ALL);

  private final List<Host> hosts = new ArrayList<>();
  private final List<String> errors = Collections.synchronizedList(new ArrayList<>());

  /// Ends when the readers have all their answers, or have lost their streams.
  public Future<Void> attack(Vertx vertx, String address) {
    List<Future<?>> attacks = new ArrayList<>();
    for (int i = 0; i < PEERS; i++) {
      boolean reads = i % 4 == 0;
      HostOptions options =
          HostOptions.of(PrivateKey.generate(KeyType.ED25519, new SecureRandom()));
      attacks.add(
          Libp2p.host(vertx, options, _ -> {})
              .compose(host -> attack(host, Multiaddr.parse(address), reads)));
    }
    return Future.all(attacks).mapEmpty();
  }

  private Future<?> attack(Host host, Multiaddr address, boolean reads) {
    synchronized (hosts) {
      hosts.add(host);
    }
    return host.connect(address).compose(connection -> attack(host, connection, reads));
  }

  /// The same attack by one peer that is connected already.
  public Future<?> attack(Host host, Connection connection, boolean reads) {
    List<Future<?>> streams = new ArrayList<>();
    for (int i = 0; i < SyncProtocol.SERVED; i++) {
      streams.add(
          connection
              .open(List.of(SyncProtocol.ID))
              .compose(stream -> reads ? ask(host, stream) : askWithoutReading(stream)));
    }
    return Future.all(streams);
  }

  /// Pushes the records in one frame, and returns how many of them were new.
  public static Future<Integer> push(
      Host host, Connection connection, Domain domain, List<byte[]> records) {
    return connection
        .open(List.of(SyncProtocol.ID))
        .compose(stream ->
            new StreamChannel(stream, host.loop())
                .ask(new SyncRequest.Push(domain, records))
                .eventually(stream::end))
        .map(SyncResponse.Push::stored);
  }

  private static List<SyncRequest<?>> requests() {
    long now = System.currentTimeMillis();
    List<Range> cut = new ArrayList<>();
    for (int i = SyncCodec.MAX_RANGES; i > 0; i--) {
      cut.add(Range.ofMs(now - i * 600_011L, now - i * 600_011L + 500_009));
    }
    Domain messages = Domain.MESSAGES;
    return List.of(
        new SyncRequest.Hello(Bytes.of(new byte[SyncRequest.Hello.NONCE_LENGTH]), 0),
        new SyncRequest.Sketch(messages, ALL, 0, 65_536),
        new SyncRequest.Scan(messages, Range.ALL),
        new SyncRequest.Fetch(messages, ALL, ShortKeys.encode(new long[SyncCodec.MAX_KEYS])),
        new SyncRequest.Digests(messages, cut));
  }

  private Future<Void> ask(Host host, Stream stream) {
    StreamChannel channel = new StreamChannel(stream, host.loop());
    List<Future<?>> answers = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      for (SyncRequest<?> request : requests()) {
        answers.add(channel.ask(request).onFailure(failure -> errors.add(failure.getMessage())));
      }
    }
    return Future.join(answers).<Void>mapEmpty().otherwiseEmpty();
  }

  private static Future<Void> askWithoutReading(Stream stream) {
    FramedStream frames = new FramedStream(stream, Prefix.INT32, SyncCodec.MAX_FRAME);
    frames.pause();
    frames.write(Buffer.buffer(SyncCodec.encode(requests().getFirst())));
    for (int i = 0; i < 4; i++) {
      frames.write(
          Buffer.buffer(SyncCodec.encode(new SyncRequest.Scan(Domain.MESSAGES, Range.ALL))));
    }
    return Future.succeededFuture();
  }

  /// Why requests of the readers have failed.
  public List<String> errors() {
    return List.copyOf(errors);
  }

  public Future<Void> close() {
    synchronized (hosts) {
      return Future.join(hosts.stream().map(Host::close).toList()).mapEmpty();
    }
  }
}
