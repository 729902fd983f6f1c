package dev.parley.node.site;

import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/// The ETag of the service worker, which browsers revalidate at each start and reconnect. A hash of
/// the content would be unsafe: a compromised node or proxy could serve modified code under it, and
/// the node would confirm that copy forever. This tag is unpredictable, and changes every hour and
/// with each start of the node.
final class RotatingTag {

  private final UUID secret = UUID.randomUUID();

  String at(long monotonicNanos) {
    String input = secret + " " + TimeUnit.NANOSECONDS.toHours(monotonicNanos);
    return Bytes.of(Blake3.hash(input.getBytes(StandardCharsets.UTF_8))).toHex();
  }
}
