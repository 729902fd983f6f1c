package dev.parley.libp2p.request;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Guest;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.keys.PeerId;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.Function;

/// A request-response protocol on streams.
public final class Requests {

  private Requests() {}

  /// Sends a request to a peer on its own stream.
  public static Future<Buffer> request(
      Host host, PeerId peer, String protocol, Buffer request, RequestOptions options) {
    return new RequestCall(host.loop(), request, options).on(host.open(peer, protocol));
  }

  /// Sends a request on its own stream of one connection, which may be that of a [Guest].
  public static Future<Buffer> request(
      Loop loop, Connection connection, String protocol, Buffer request, RequestOptions options) {
    return new RequestCall(loop, request, options).on(connection.open(List.of(protocol)));
  }

  /// Handles the requests of peers; responses keep the order of a stream's requests. A failed
  /// future resets the stream.
  public static void serve(
      Host host,
      String protocol,
      StreamLimits limits,
      RequestOptions options,
      Function<Buffer, Future<Buffer>> answers) {
    MessageBudget unbounded = new MessageBudget(Long.MAX_VALUE);
    host.handle(
        protocol, limits, stream -> answer(stream, host.loop(), options, unbounded, answers));
  }

  /// Handles the requests of one stream, for protocols that keep state between requests. The future
  /// completes when the stream has closed.
  ///
  /// @param budget the shared memory for requests and unsent responses
  public static Future<Void> answer(
      Stream stream,
      Loop loop,
      RequestOptions options,
      MessageBudget budget,
      Function<Buffer, Future<Buffer>> answers) {
    FramedStream framed =
        new FramedStream(stream, options.prefix(), options.maxLength()).within(budget);
    return new RequestServer(framed, loop, options, answers).start();
  }
}
