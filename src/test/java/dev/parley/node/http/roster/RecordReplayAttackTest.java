package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.RawConnection;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Terms;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A reader of a record has its signature, and posts the record again as its author.
@Tag("slow")
class RecordReplayAttackTest {

  private static final int REPLAYS = 10;

  private static final HttpOptions LIMITED =
      HttpTestNode.options().withRates(new RateLimit(1, 1_000), RateLimit.OFF);

  private static final List<Endpoint> RECORD_ENDPOINTS =
      Arrays.stream(Endpoint.values())
          .filter(endpoint -> endpoint.access() == Endpoint.Access.RECORD)
          .toList();

  private static final Set<Refusal> ALLOWANCE_USED_UP =
      EnumSet.of(Refusal.TOO_MANY_MESSAGES, Refusal.TOO_MANY_UPDATES, Refusal.TOO_MANY_OPS);

  @TempDir private Path directory;

  /// Once it is set, the node's clock stands still, so that no allowance refills.
  private final AtomicReference<Instant> stopped = new AtomicReference<>();

  private final InstantSource clock =
      () -> Objects.requireNonNullElse(stopped.get(), Instant.now());

  @Test
  void at_an_open_node_replays_leave_the_request_limit_untouched() {
    HttpOptions options = LIMITED.withAccess(Access.OPEN);
    try (HttpTestNode node = HttpTestNode.withStore(directory, options)) {
      writeEverywhere(new HttpTestUser(node), new HttpTestUser(node), REPLAYS);
    }
  }

  @Test
  void at_a_private_node_replays_leave_the_request_limit_and_all_allowances_untouched() {
    try (PrivateHttpNode network = new PrivateHttpNode(directory, LIMITED, clock)) {
      HttpTestUser victim = network.member();
      HttpTestUser twin = network.member();
      stopped.set(Instant.now());
      victim.ts = clock.millis();
      twin.ts = clock.millis();

      writeEverywhere(victim, network.admin, REPLAYS);
      writeEverywhere(twin, network.admin, 0);

      assertThat(useUpAllowances(network.node, victim))
          .isEqualTo(useUpAllowances(network.node, twin));
    }
  }

  @Test
  void the_connection_of_a_replay_counts_for_its_ip_address_and_not_for_the_author() {
    HttpOptions options =
        HttpTestNode.options()
            .withInstances(1)
            .withLimits(HttpLimits.defaults().withConnections(100, 1));
    try (PrivateHttpNode network = new PrivateHttpNode(directory, options)) {
      HttpTestUser author = network.member();
      author.get("/conversations");
      HttpRequest seen = author.send(author.address(), "hi").response().request();
      StringBuilder replay = new StringBuilder("POST " + seen.uri().getPath() + " HTTP/1.1\r\n");
      seen.headers()
          .map()
          .forEach((name, all) -> replay.append(name + ": " + all.getFirst() + "\r\n"));
      replay.append("host: localhost\r\ncontent-length: 13\r\n\r\n{\"text\":\"hi\"}");

      try (RawConnection first = new RawConnection(network.node.port())) {
        assertThat(first.write(replay.toString()).readAnswer()).startsWith("HTTP/1.1 200");
        try (RawConnection second = new RawConnection(network.node.port())) {
          assertThat(second.write(replay.toString()).readAnswer()).startsWith("HTTP/1.1 200");
          assertThat(first.write(replay.toString()).readAll()).as("evicted").isEmpty();
        }
      }
    }
  }

  /// Writes at each record endpoint, and checks the request limit around the replays.
  private void writeEverywhere(HttpTestUser author, HttpTestUser reader, int replays) {
    for (Endpoint endpoint : RECORD_ENDPOINTS) {
      Reply original = write(endpoint, author, reader);
      assertThat(original.status()).as("%s: %s", endpoint, original.body()).isEqualTo(202);
      HttpRequest seen = original.response().request();
      assertThat(seen.uri().getPath())
          .matches(endpoint.template().replaceAll("\\{\\w+}", "\\\\w+"));
      int before = requestsLeft(author);

      for (int i = 0; i < replays; i++) {
        assertThat(HttpTestUser.exchange(seen).status()).as("%s", endpoint).isIn(200, 202);
      }

      // Asking costs one request.
      assertThat(requestsLeft(author)).as("%s", endpoint).isGreaterThanOrEqualTo(before - 1);
    }
  }

  private Reply write(Endpoint endpoint, HttpTestUser author, HttpTestUser reader) {
    Address peer = reader.address();
    Hash group = author.found(ChatKind.GROUP, Terms.NONE);
    long position = Hlc.of(clock.millis() - 1_000, 0);
    return switch (endpoint) {
      case SEND_TO_DIALOG -> author.send(peer, "hi");
      case CONTROL_DIALOG -> author.send(author.ephemeral(peer, peer));
      case MARK_DIALOG -> author.mark(peer, position);
      case SEND_TO_GROUP -> author.send(author.message(group, ChatKind.GROUP, Directive.NONE));
      case CONTROL_GROUP -> author.send(author.ephemeral(group, author.address()));
      case MARK_GROUP -> author.markGroup(group, position);
      case FILE_TO_DIALOG -> author.announce(peer, RecordFactory.fileId(1), 1_000);
      case FILE_TO_GROUP -> author.announce(group, ChatKind.GROUP, RecordFactory.fileId(2), 1_000);
      case SIGNAL_DIALOG -> author.signal(peer);
      case SIGNAL_GROUP -> author.signalGroup(group);
      case LEAVE -> author.leave(group, ChatKind.GROUP);
      case PUBLISH_IDENTITY -> author.publish(new byte[100]);
      default -> throw new AssertionError("this test does not write to " + endpoint);
    };
  }

  private static int requestsLeft(HttpTestUser user) {
    String header = user.get("/conversations").header("ratelimit");
    return Integer.parseInt(header.replaceAll("\"address\";r=(\\d+);.*", "$1"));
  }

  /// Returns how many records of each kind a user's daily allowances still cover.
  private List<Integer> useUpAllowances(HttpTestNode node, HttpTestUser user) {
    Address author = user.address();
    Hash chat = RecordFactory.group(author, 1);
    Bytes large = Bytes.of(new byte[60_000]);
    long now = clock.millis();
    IntFunction<Signed> signed = i -> RecordFactory.signed(author, now + 1_000 + i);
    Function<OpType, IntFunction<SignedRecord>> ops =
        type ->
            i ->
                RecordFactory.op(
                    author, chat, type, RecordFactory.user(i), Role.MEMBER, ChatKind.GROUP, now);
    List<IntFunction<SignedRecord>> kinds =
        List.of(
            i -> Message.dialog(author, 3, "", large, signed.apply(i)),
            i -> Message.dialog(author, 0, "hi", Bytes.EMPTY, signed.apply(i)),
            i -> Identity.of(Bytes.of(new byte[1]), signed.apply(i)),
            i -> ReadMark.of(chat, Hlc.of(now - 20_000 + i, 0), signed.apply(i)),
            ops.apply(OpType.ADD),
            ops.apply(OpType.REMOVE));
    return kinds.stream().map(kind -> countUntilRefused(node, kind)).toList();
  }

  private static int countUntilRefused(HttpTestNode node, IntFunction<SignedRecord> records) {
    String writer = Addresses.of(node.id).writer();
    for (int first = 0; first < 15_000; first += 100) {
      List<SignedRecord> next = IntStream.range(first, first + 100).mapToObj(records).toList();
      Submission submission = new Submission(next, Submission.Source.LOCAL, false);
      List<Outcome> outcomes =
          await(node.vertx().eventBus().<Outcomes>request(writer, submission)).body().outcomes();
      for (int i = 0; i < outcomes.size(); i++) {
        if (ALLOWANCE_USED_UP.contains(outcomes.get(i).refusal())) {
          return first + i;
        }
      }
    }
    throw new AssertionError("the allowance was not used up");
  }
}
