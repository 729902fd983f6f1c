package dev.parley.node.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CompareApiTest {

  @TempDir Path directory;

  private static Reply compare(HttpTestUser user, List<JsonObject> chats) {
    return user.now()
        .signed("POST", "/compare", JsonObject.of("chats", new JsonArray(chats)).encode());
  }

  private static JsonObject dialog(Address peer) {
    return JsonObject.of("peer", peer.toString());
  }

  private static JsonObject group(Hash chat) {
    return JsonObject.of("chat_id", chat.toHex());
  }

  private static void write(HttpTestNode node, Address from, Address to, int count, String text) {
    long now = System.currentTimeMillis();
    node.store(
        IntStream.range(0, count)
            .<SignedRecord>mapToObj(i -> RecordFactory.dialog(from, to, text + i, now))
            .toList());
  }

  /// The part that a client computes from a page.
  private static JsonObject part(JsonObject page) {
    JsonArray messages = page.getJsonArray("messages");
    ByteBuffer listed = ByteBuffer.allocate(16 * messages.size());
    for (int i = 0; i < messages.size(); i++) {
      listed.putLong(Long.parseLong(messages.getJsonObject(i).getString("hlc")));
      listed.put(HexFormat.of().parseHex(messages.getJsonObject(i).getString("msg_id"), 0, 16));
    }
    String hash = HexFormat.of().formatHex(Blake3.hash(listed.array()), 0, 16);
    return JsonObject.of("count", messages.size(), "hash", hash, "next", page.getString("next"));
  }

  @Test
  void each_chat_gets_the_parts_of_its_pages_or_the_reason_why_it_cannot_be_read() {
    try (HttpTestNode node = HttpTestNode.withStore(directory)) {
      HttpTestUser ada = new HttpTestUser(node);
      HttpTestUser ben = new HttpTestUser(node);
      write(node, ben.address(), ada.address(), 107, "hi");
      String path = "/dialogs/" + ben.address() + "/messages?limit=100";
      JsonObject first = part(ada.get(path).json());
      JsonObject second = part(ada.get(path + "&after=" + first.getString("next")).json());
      Hash joined = ben.found(ChatKind.GROUP, Terms.NONE, ada);
      String ops = ada.get("/groups/" + joined + "/ops").json().getString("cursor");
      Hash left = ben.found(ChatKind.GROUP, Terms.NONE, ada);
      assertThat(ada.leave(left, ChatKind.GROUP).status()).isEqualTo(202);
      Hash foreign = ben.found(ChatKind.GROUP, Terms.NONE);

      JsonObject answer =
          compare(
                  ada,
                  List.of(
                      group(left),
                      group(foreign),
                      dialog(ben.address()),
                      dialog(ben.address()).put("after", first.getString("next")),
                      group(joined).put("ops", ops),
                      group(joined).put("ops", "")))
              .json();

      JsonArray empty =
          JsonArray.of(
              JsonObject.of("count", 0, "hash", "af1349b9f5f9a1a6a0404dea36dcc949", "next", null));
      assertThat(answer.getString("node")).isEqualTo(node.id.toString());
      assertThat(answer.getJsonArray("chats"))
          .containsExactly(
              JsonObject.of("code", "not_member", "reason", "removed"),
              JsonObject.of("code", "not_member"),
              JsonObject.of("parts", JsonArray.of(first, second), "new_ops", false),
              JsonObject.of("parts", JsonArray.of(second), "new_ops", false),
              JsonObject.of("parts", empty, "new_ops", false),
              JsonObject.of("parts", empty, "new_ops", true));
      assertThat(compare(ada, List.of(group(joined).mergeIn(dialog(ben.address())))).status())
          .isEqualTo(400);
    }
  }

  @Test
  void the_rows_that_a_request_reads_count_in_the_rate_limit() {
    try (HttpTestNode node =
        HttpTestNode.withStore(
            directory, HttpTestNode.options().withRates(new RateLimit(1, 1_000), RateLimit.OFF))) {
      HttpTestUser ada = new HttpTestUser(node);
      write(node, RecordFactory.user(1), ada.address(), 300, "hi");
      List<JsonObject> one = List.of(dialog(RecordFactory.user(1)));
      List<JsonObject> full = Collections.nCopies(256, one.getFirst());

      assertThat(Stream.generate(() -> compare(ada, one).status()).limit(10)).containsOnly(200);
      assertThat(Stream.generate(() -> compare(ada, full).status()).limit(8).toList())
          .startsWith(200, 200, 200)
          .endsWith(429);
    }
  }

  /// At the large size it prints the figures of the page on performance.
  @Test
  void many_chats_are_compared_in_a_few_requests() {
    int messagesEach = TestSize.of(10, 500);
    try (HttpTestNode node = HttpTestNode.withStore(directory)) {
      HttpTestUser ada = new HttpTestUser(node);
      List<Address> peers = IntStream.range(0, 200).mapToObj(RecordFactory::user).toList();
      Random random = new Random(1);
      for (Address peer : peers) {
        byte[] noise = new byte[200];
        random.nextBytes(noise);
        write(node, peer, ada.address(), messagesEach, HexFormat.of().formatHex(noise));
      }
      for (int round = 0; round < TestSize.of(1, 5); round++) {
        long cpuNanos = cpuNanosOfVertx();
        List<JsonObject> open =
            new ArrayList<>(peers.stream().map(CompareApiTest::dialog).toList());
        int requests = 0;
        int bytes = 0;
        int messages = 0;
        for (; !open.isEmpty(); requests++) {
          Reply reply = compare(ada, open);
          bytes += new JsonArray(open).encode().length() + reply.body().length();
          messages += advance(open, reply.json().getJsonArray("chats"));
        }
        assertThat(messages).isEqualTo(peers.size() * messagesEach);
        assertThat(requests).isLessThanOrEqualTo(3);
        System.out.printf(
            Locale.ROOT,
            "compared %d messages: %d requests, %d bytes, %d ms of CPU%n",
            messages,
            requests,
            bytes,
            (cpuNanosOfVertx() - cpuNanos) / 1_000_000);
      }
    }
  }

  /// Removes the chats that an answer completes, and returns its number of messages.
  private static int advance(List<JsonObject> open, JsonArray answered) {
    int messages = 0;
    for (Object chat : answered) {
      String next = null;
      for (Object part : ((JsonObject) chat).getJsonArray("parts")) {
        messages += ((JsonObject) part).getInteger("count");
        next = ((JsonObject) part).getString("next");
      }
      if (next == null) {
        open.removeFirst();
      } else {
        open.getFirst().put("after", next);
      }
    }
    return messages;
  }

  private static long cpuNanosOfVertx() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    return Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
        .filter(thread -> thread != null && thread.getThreadName().matches("(vert\\.x|parley).*"))
        .mapToLong(ThreadInfo::getThreadId)
        .map(threads::getThreadCpuTime)
        .sum();
  }
}
