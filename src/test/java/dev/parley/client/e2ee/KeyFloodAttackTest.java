package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.TestSize;
import dev.parley.client.ClientTestNode;
import dev.parley.client.Recipient;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.content.IdentityBlob;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Mallory floods a group with grants, key requests and identities, malformed or not.
@Tag("slow")
class KeyFloodAttackTest {

  private static final int FLOOD = TestSize.of(60, 2_000);

  @TempDir private static Path data;
  private static final TestClock CLOCK = new TestClock();
  private static ClientTestNode node;

  private final TestDevice ada = person();
  private final TestDevice ben = person();
  private final TestDevice mallory = person();

  @BeforeAll
  static void start() {
    node = ClientTestNode.keeping(Duration.ofDays(365), data, CLOCK);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static TestDevice person() {
    return TestDevice.published(node.url(), CLOCK);
  }

  private final Random random = new Random(1);

  private Bytes junk(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.of(bytes);
  }

  @Test
  void junk_grants_and_made_up_key_ids_hide_no_text_and_the_grants_are_read_once() {
    Hash group = ada.createsGroup(false, ben, mallory);
    ada.send(group, "honest");
    for (int i = 0; i < FLOOD; i++) {
      Bytes control =
          i % 2 == 0
              ? junk(1 + random.nextInt(3_000))
              : new ByteWriter().u8(0).sized(junk(1_209)).toBytes();
      mallory.post(
          group,
          Drafts.withDirective(
              Draft.control(KeyGrant.TYPE, control), Directive.to(List.of(ben.address()))));
    }
    AtomicInteger listed = new AtomicInteger();
    try (LyingNode counting = new LyingNode(node)) {
      counting.change(
          "/groups/" + group + "/messages",
          page -> {
            page.getJsonArray("messages")
                .forEach(one -> listed.addAndGet(((JsonObject) one).containsKey("to") ? 1 : 0));
            return page;
          });
      TestDevice reader = ben.restarted(counting.url(), CLOCK);
      reader.visits(group);

      for (int i = 0; i < 10; i++) {
        mallory.post(
            group,
            SealedControl.seal(
                ChatKey.random(group, 0, false), group, mallory.address(), Draft.text("?")));
        assertThat(reader.texts(group)).startsWith("honest");
      }
    }

    assertThat(listed.get()).isLessThan(3 * FLOOD);
  }

  @Test
  void a_flood_of_key_requests_gets_one_answer_and_shows_nothing() {
    Hash group = ada.createsGroup(false, mallory);
    ada.send(group, "honest");
    List<Hash> ids = ada.keyIds(group);

    for (int i = 0; i < FLOOD / 4; i++) {
      mallory.post(group, Draft.control(KeyRequest.TYPE, junk(1 + random.nextInt(3_000))));
      mallory.post(group, new KeyRequest(255, ids).toDraft());
      ada.restarted(node.url(), CLOCK).visits(group);
    }

    assertThat(ada.records(group, mallory.address())).hasSize(2);
    assertThat(ada.texts(group)).isSubsetOf("honest");
  }

  @Test
  void hourly_requests_for_planted_keys_go_unanswered_after_5000_keys_until_the_next_day() {
    long dayMs = Duration.ofDays(1).toMillis();
    CLOCK.advance(Duration.ofMillis(dayMs - CLOCK.millis() % dayMs));
    Hash group = ada.createsGroup(true, mallory);
    Hash state = mallory.audience(group).state();
    List<ChatKey> keys =
        Stream.generate(() -> ChatKey.random(state, CLOCK.millis(), true))
            .limit(KeyGrant.MAX_KEYS)
            .toList();
    mallory.grants(group, List.of(), keys, ada);
    keys.forEach(key ->
        mallory.post(group, SealedControl.seal(key, group, mallory.address(), Draft.text("junk"))));
    await(ada.client().openAll(new Recipient.Group(group), ada.records(group, null)));
    Runnable request =
        () -> {
          mallory.post(group, new KeyRequest(1, List.of(keys.getFirst().id(group))).toDraft());
          ada.visits(group);
        };

    for (int hour = 0; hour < 22; hour++) {
      request.run();
      CLOCK.advance(Duration.ofMinutes(61));
    }

    assertThat(ada.records(group, mallory.address())).hasSize(20);
    CLOCK.advance(Duration.ofDays(1));
    request.run();
    assertThat(ada.records(group, mallory.address())).hasSize(21);
  }

  @Test
  void unusable_identities_keep_no_text_from_the_others() {
    Hash group = ada.createsGroup(false, ben, mallory);
    List<Bytes> blobs =
        List.of(
            junk(8_192),
            IdentityBlob.EMPTY.withKey(junk(1_215)).encode(),
            IdentityBlob.EMPTY.withKey(Bytes.of(new byte[1_216])).encode(),
            IdentityBlob.EMPTY.withKey(junk(1_216)).encode());

    for (Bytes blob : blobs) {
      IntStream.range(0, FLOOD / 10)
          .forEach(_ -> await(mallory.client().plain().putIdentity(blob, 0)));
      await(ada.groups().setTitle(group, "New key"));

      assertThat(ada.send(group, "honest").excluded()).containsExactly(mallory.address());
      assertThatThrownBy(() -> ada.send(mallory.recipient(), "no"))
          .hasCauseInstanceOf(NoEncryptionException.class);
    }
    assertThat(ben.texts(group)).hasSize(blobs.size()).containsOnly("honest");
  }

  @Test
  void a_flood_of_keys_evicts_only_its_own_and_a_flood_of_ids_hides_no_other_from_a_request() {
    Hash group = ada.createsGroup(false, mallory);
    ada.send(group, "honest");
    Hash honest = ada.keyIds(group).getFirst();
    Message text = ada.records(group, null).getFirst();
    mallory.post(group, Draft.text("later"));
    Message later = ada.records(group, null).getFirst();
    MissingKeys missing = new MissingKeys();
    missing.add(ben.recipient(), text, honest);

    Keyring ring =
        new Keyrings(ada.store())
            .save(
                group,
                all ->
                    IntStream.range(0, Keyring.MAX_KEYS + 9)
                        .forEach(i ->
                            all.add(
                                ChatKey.random(group, i, false),
                                mallory.address(),
                                null,
                                List.of())));
    ring.keys.keySet().stream()
        .skip(1)
        .limit(200)
        .forEach(id -> missing.add(ben.recipient(), later, id));

    assertThat(ring.keys).hasSize(Keyring.MAX_KEYS).containsKey(honest);
    assertThat(missing.newest(ben.recipient())).hasSize(KeyRequest.MAX_IDS).contains(honest);
  }
}
