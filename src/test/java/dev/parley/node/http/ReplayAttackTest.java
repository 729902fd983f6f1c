package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.server.RateLimit;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SigningString;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody who has seen a request repeats it, without effect.
@Tag("slow")
class ReplayAttackTest {

  private static final BigInteger ORDER =
      new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);

  @TempDir private Path directory;

  @Test
  void a_repeated_write_changes_nothing() {
    try (HttpTestNode node = HttpTestNode.withStore(directory)) {
      Replayed seen = new Replayed(node);
      Reply first = seen.send(seen.headers);

      for (int i = 0; i < 5; i++) {
        Reply again = seen.send(seen.headers);
        assertThat(again.status()).isEqualTo(200);
        assertThat(again.json().getString("hlc")).isEqualTo(first.json().getString("hlc"));
      }
      assertThat(seen.stored()).isEqualTo(1);
    }
  }

  /// A record is public, so its author must not pay for those who send it again for ever.
  @Test
  void old_records_neither_change_anything_nor_use_up_the_limit_of_their_author() {
    HttpOptions options = HttpTestNode.options().withRates(new RateLimit(1, 5), RateLimit.OFF);
    try (HttpTestNode node = HttpTestNode.withStore(directory, options)) {
      Replayed seen = new Replayed(node);
      seen.send(seen.headers);
      node.later.set(Duration.ofDays(1));
      for (int i = 0; i < 20; i++) {
        assertThat(seen.send(seen.headers).json().getString("status")).isEqualTo("known");
      }
      seen.headers.put("X-Sig", "11".repeat(64) + "00");
      assertThat(seen.send(seen.headers).code()).isEqualTo("stale_timestamp");

      node.later.set(Duration.ZERO);
      assertThat(seen.alice.send(seen.bob.address(), "mine").status()).isEqualTo(202);
      assertThat(seen.stored()).isEqualTo(2);
    }
  }

  @Test
  void replays_that_wait_for_the_store_hold_no_tokens_of_the_author() {
    HttpOptions options = HttpTestNode.options().withRates(new RateLimit(1, 3), RateLimit.OFF);
    FaultyStore store = new FaultyStore();
    try (HttpTestNode node = HttpTestNode.with(store, options)) {
      HttpTestUser alice = new HttpTestUser(node);
      String replay = HttpProtocolTest.rawSend(alice, alice, "once", "");
      store.hold();
      List<RawConnection> open =
          Stream.generate(() -> new RawConnection(node.port()).write(replay)).limit(20).toList();
      await().until(() -> store.taken.size() == 20);

      try (RawConnection own = new RawConnection(node.port())) {
        own.write(HttpProtocolTest.rawSend(alice, alice, "mine", ""));
        await().until(() -> store.taken.size() == 21);
        store.release();
        assertThat(own.readAnswer()).startsWith("HTTP/1.1 202");
      }
      open.forEach(RawConnection::close);
    }
  }

  @Test
  void a_malleated_signature_makes_no_second_record() {
    try (HttpTestNode node = HttpTestNode.withStore(directory)) {
      Replayed seen = new Replayed(node);
      seen.send(seen.headers);

      seen.headers.put("X-Sig", malleated(Signature.parse(seen.headers.get("X-Sig"))).toHex());
      assertThat(seen.send(seen.headers).code()).isEqualTo("bad_signature");
      assertThat(seen.stored()).isEqualTo(1);
    }
  }

  @Test
  void another_recovery_id_makes_no_second_record() {
    try (HttpTestNode node = HttpTestNode.withStore(directory)) {
      Replayed seen = new Replayed(node);
      seen.send(seen.headers);

      byte[] signature = Signature.parse(seen.headers.get("X-Sig")).toArray();
      signature[64] = (byte) (27 + (1 - signature[64]));
      seen.headers.put("X-Sig", Bytes.of(signature).toHex());
      assertThat(seen.send(seen.headers).json().getString("status")).isEqualTo("known");
      assertThat(seen.stored()).isEqualTo(1);
    }
  }

  @Test
  void a_read_cannot_be_turned_into_a_write() {
    try (HttpTestNode node = HttpTestNode.withStore(directory)) {
      Replayed seen = new Replayed(node);
      String path = "/dialogs/" + seen.bob.address() + "/messages";

      Map<String, String> read = seen.alice.requestHeaders("GET", path, "", seen.alice.ts);
      assertThat(seen.send(read).code()).isEqualTo("bad_signature");
      assertThat(seen.stored()).isZero();
    }
  }

  /// The other signature of the same text: s replaced by the order minus s.
  static Bytes malleated(Signature signature) {
    byte[] bytes = signature.toArray();
    BigInteger s = new BigInteger(1, Arrays.copyOfRange(bytes, 32, 64));
    byte[] other = ORDER.subtract(s).toByteArray();
    Arrays.fill(bytes, 32, 64, (byte) 0);
    int length = Math.min(32, other.length);
    System.arraycopy(other, other.length - length, bytes, 64 - length, length);
    bytes[64] = (byte) (1 - signature.recoveryId());
    return Bytes.of(bytes);
  }

  private static final class Replayed {

    final HttpTestUser alice;
    final HttpTestUser bob;
    final Map<String, String> headers;

    Replayed(HttpTestNode node) {
      alice = new HttpTestUser(node);
      bob = new HttpTestUser(node);
      Message message =
          Message.dialog(bob.address(), 0, "once", Bytes.EMPTY, alice.unsigned(alice.ts));
      Signature signature = alice.key.sign(1, SigningString.ofRecord(message));
      headers = alice.headers(alice.ts, signature);
    }

    Reply send(Map<String, String> with) {
      return alice.post("/dialogs/" + bob.address() + "/messages", "{\"text\":\"once\"}", with);
    }

    int stored() {
      String path = "/dialogs/" + alice.address() + "/messages";
      return bob.get(path).json().getJsonArray("messages").size();
    }
  }
}
