package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Fuzz;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random bytes and invalid requests: each gets a valid response or a closed connection, and
/// nothing reaches the writer.
@Tag("slow")
class HttpFuzzTest {

  private static final Pattern ANSWER =
      Pattern.compile(
          "HTTP/1\\.[01] (100|200|204|307|400|401|403|404|405|408|413|414|415|431|501) .*");

  private final Random random = new Random(Fuzz.SEED);
  private final FaultyStore store = new FaultyStore();

  @Test
  void random_input_gets_an_answer_and_is_never_stored() {
    try (HttpTestNode node = HttpTestNode.with(store, HttpTestNode.options())) {
      HttpTestUser mallory = new HttpTestUser(node);
      List<byte[]> seeds = seeds(mallory);
      Fuzz.repeat(
          10_000,
          () -> {
            byte[] input =
                random.nextInt(8) == 0 ? noise() : mutated(seeds.get(random.nextInt(seeds.size())));
            try (RawConnection connection = new RawConnection(node.port())) {
              connection.write(input).closeOutput();
              check(connection.readAll(), input);
            }
          });

      assertThat(store.taken).as("seed %d", Fuzz.SEED).isEmpty();
      assertThat(mallory.call("GET", "/health/ready", null, Map.of()).status()).isEqualTo(200);
      assertThat(node.meters.get("parley.http.in.flight").gauge().value()).isZero();
      assertThat(node.meters.get("parley.http.refusals").tag("code", "internal").counter().count())
          .as("seed %d", Fuzz.SEED)
          .isZero();
    }
  }

  private static void check(String answer, byte[] input) {
    if (!answer.isEmpty()) {
      assertThat(answer.lines().findFirst().orElseThrow())
          .as("input %s", new String(input, StandardCharsets.ISO_8859_1))
          .matches(ANSWER);
    }
  }

  /// Requests of every kind, none of them properly signed.
  private List<byte[]> seeds(HttpTestUser user) {
    Message message =
        Message.dialog(user.address(), 0, "else", Bytes.EMPTY, user.unsigned(user.ts));
    String dialog = "/dialogs/" + user.address();
    String group = "/groups/" + Hash.of(new byte[32]);
    String conditional =
        String.format(
            Locale.ROOT,
            """
            {"text":"a","to":["%1$s"],"if":{"ops":"%3$s","roster":"%3$s","record":"%2$s",\
            "identities":[{"address":"%1$s","ts":1,"digest":"%2$s"}]}}\
            """,
            user.address(),
            message.key(),
            "0".repeat(32));
    String erasing = "{\"msg_type\":13,\"erases\":[\"" + message.key() + "\"]}";
    return List.of(
        post(user, message, "POST", dialog + "/messages", conditional),
        post(user, message, "POST", dialog + "/control", erasing),
        post(user, message, "POST", dialog + "/messages", "{\"text\":\"hi\",\"msg_type\":1}"),
        post(user, message, "POST", dialog + "/control", "{\"msg_type\":1,\"control\":\"AA==\"}"),
        post(user, message, "POST", dialog + "/messages/read", "{\"position\":\"12\"}"),
        post(user, message, "POST", group + "/messages", "{\"text\":\"\\u00e9\",\"until\":9}"),
        post(user, message, "POST", group + "/ops?wait=committed", "{\"ops\":[{\"op\":\"add\"}]}"),
        post(user, message, "PUT", "/identity", "{\"blob\":\"AAAA\"}"),
        post(user, message, "DELETE", group + "/membership", ""),
        post(user, message, "GET", dialog + "/messages?limit=3&order=asc&to=" + user.address(), ""),
        post(user, message, "GET", "/conversations?after=00", ""),
        post(user, message, "GET", "/docs/protocol/records", ""),
        post(user, message, "OPTIONS", "/conversations", ""));
  }

  private static byte[] post(
      HttpTestUser user, Message message, String method, String path, String body) {
    StringBuilder request =
        new StringBuilder(method + " " + path + " HTTP/1.1\r\nhost: localhost\r\n");
    user.headers(message)
        .forEach((name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
    request.append("connection: close\r\n");
    if (!body.isEmpty()) {
      request.append("content-type: application/json\r\ncontent-length: ");
      request.append(body.length()).append("\r\n");
    }
    return request.append("\r\n").append(body).toString().getBytes(StandardCharsets.UTF_8);
  }

  private byte[] noise() {
    byte[] noise = new byte[random.nextInt(2_000)];
    random.nextBytes(noise);
    return noise;
  }

  private byte[] mutated(byte[] seed) {
    byte[] input = seed.clone();
    for (int changes = random.nextInt(6); changes >= 0; changes--) {
      int at = random.nextInt(input.length);
      switch (random.nextInt(5)) {
        case 0 -> input[at] = (byte) random.nextInt(256);
        case 1 -> input = Arrays.copyOf(input, at + 1);
        case 2 -> input = spliced(input, at, input, random.nextInt(input.length));
        case 3 -> input[at] = (byte) "{}[]\",:\\%&?=/ \r\n0".charAt(random.nextInt(17));
        default -> input[at] ^= (byte) (1 << random.nextInt(8));
      }
    }
    return input;
  }

  private byte[] spliced(byte[] one, int end, byte[] other, int start) {
    int length = Math.min(other.length - start, random.nextInt(40));
    byte[] all = Arrays.copyOf(one, one.length + length);
    System.arraycopy(other, start, all, end, length);
    System.arraycopy(one, end, all, end + length, one.length - end);
    return all;
  }
}
