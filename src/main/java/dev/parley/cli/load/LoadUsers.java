package dev.parley.cli.load;

import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.SigningString;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/// The users of a run, the same for the same seed. Their keys are not secret: for benchmarks only.
final class LoadUsers {

  private static final byte[] DOMAIN = "parley-bench-user".getBytes(StandardCharsets.US_ASCII);

  private final RequestSigner[] authors;

  LoadUsers(int count, long seed, NodeId node) {
    authors =
        IntStream.range(0, count)
            .parallel()
            .mapToObj(i -> new RequestSigner(key(seed, i), SigningString.PLAIN, node))
            .toArray(RequestSigner[]::new);
  }

  private static SigningKey key(long seed, int index) {
    ByteBuffer input = ByteBuffer.allocate(DOMAIN.length + 12);
    input.put(DOMAIN).putLong(seed).putInt(index);
    return SigningKey.of(Blake3.hash(input.array()));
  }

  int count() {
    return authors.length;
  }

  RequestSigner author(int index) {
    return authors[index];
  }

  Address address(int index) {
    return authors[index].address();
  }
}
