package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ClientTestNode;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.e2ee.KeyStatus.Elsewhere;
import dev.parley.client.e2ee.KeyStatus.Ready;
import dev.parley.client.e2ee.KeyStatus.Unpublished;
import dev.parley.crypto.Mnemonic;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The keys of a user over time and on several devices.
@Tag("slow")
class OwnKeysTest {

  @TempDir private Path data;

  private final TestClock clock = new TestClock();
  private final Mnemonic words = Mnemonic.random(12, new SecureRandom());

  private ClientTestNode node;
  private TestDevice alice;
  private TestDevice bob;

  @BeforeEach
  void start() {
    node = ClientTestNode.at(data, clock);
    DeviceStore store = DeviceStore.inMemory();
    OwnKeys.create(store, words);
    alice = TestDevice.of(node.url(), clock, words.key(0), store);
    bob = TestDevice.create(node.url(), clock);
    bob.check();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /// Another device with the same signing key.
  private TestDevice second(TestDevice first) {
    return TestDevice.of(node.url(), clock, first.key(), DeviceStore.inMemory());
  }

  private IdentityBlob announced(TestDevice user) {
    Bytes blob = await(bob.client().plain().identity(user.address())).orElseThrow().blob();
    return IdentityBlob.parse(blob).orElseThrow();
  }

  private TestDevice fromWords() {
    DeviceStore store = DeviceStore.inMemory();
    OwnKeys.recover(store, words);
    return TestDevice.of(node.url(), clock, words.key(0), store);
  }

  /// Returns the second set of words.
  private static Mnemonic reset(TestDevice device) {
    AtomicReference<Mnemonic> shown = new AtomicReference<>();
    await(device.client().keys().reset(shown::set));
    return shown.get();
  }

  @Test
  void a_node_that_shows_no_identity_does_not_make_a_device_from_the_words_publish_its_first_key() {
    TestDevice phone = fromWords();

    assertThat(phone.check()).isEqualTo(new Unpublished(false));
    assertThat(await(bob.client().plain().identity(phone.address()))).isEmpty();
    await(phone.client().keys().publish());
    assertThat(alice.check()).isInstanceOf(Ready.class);
  }

  @Test
  void a_reset_whose_words_cannot_be_shown_changes_nothing() {
    alice.check();

    assertThatThrownBy(() ->
            await(
                alice
                    .client()
                    .keys()
                    .reset(_ -> {
                      throw new IllegalStateException("no screen");
                    })))
        .hasMessageContaining("no screen");

    assertThat(announced(alice).key()).contains(UserSecret.of(words).publicKey());
    assertThat(alice.check()).isInstanceOf(Ready.class);
  }

  @Test
  void the_first_key_is_published_without_a_question() {
    assertThat(alice.check()).isInstanceOf(Ready.class);
    assertThat(announced(alice).key()).contains(UserSecret.of(words).publicKey());
  }

  @Test
  void replacing_an_identity_of_another_format_needs_confirmation() {
    Bytes other = Bytes.of("my page is example.org".getBytes(StandardCharsets.UTF_8));
    await(alice.client().plain().putIdentity(other, 0));

    assertThat(alice.check()).isEqualTo(new Unpublished(false));
    assertThat(await(alice.client().keys().publish())).isInstanceOf(Ready.class);
  }

  @Test
  void a_device_that_did_not_make_the_signing_key_asks_before_it_publishes() {
    TestDevice imported =
        TestDevice.of(node.url(), clock, SigningKey.random(), DeviceStore.inMemory());

    assertThat(imported.check()).isEqualTo(new Unpublished(false));
    assertThatThrownBy(() -> imported.send(bob.recipient(), "x"))
        .hasCauseInstanceOf(MissingKeysException.class);
    assertThat(await(imported.client().keys().publish())).isInstanceOf(Ready.class);
    assertThat(imported.send(bob.recipient(), "x").isEncrypted()).isTrue();
  }

  @Test
  void two_devices_with_the_same_recovery_words_share_all_messages() {
    alice.check();
    bob.send(alice.recipient(), "before the second device");
    TestDevice phone = second(alice);
    assertThat(phone.check()).isInstanceOf(Elsewhere.class);
    assertThat(phone.texts(bob.recipient())).containsExactly("[" + Protection.Reason.WAITING + "]");

    assertThat(await(phone.client().keys().importMnemonic(words))).isInstanceOf(Ready.class);
    phone.send(bob.recipient(), "from the phone");

    assertThat(phone.texts(bob.recipient()))
        .isEqualTo(alice.texts(bob.recipient()))
        .containsExactly("before the second device", "from the phone");
  }

  @Test
  void wrong_recovery_words_are_refused() {
    alice.check();
    TestDevice phone = second(alice);
    Mnemonic other = Mnemonic.random(12, new SecureRandom());

    assertThatThrownBy(() -> await(phone.client().keys().importMnemonic(other)))
        .hasCauseInstanceOf(MalformedException.class);
  }

  @Test
  void after_a_reset_old_messages_open_and_other_devices_need_the_new_words() {
    alice.check();
    TestDevice phone = second(alice);
    await(phone.client().keys().importMnemonic(words));
    bob.send(alice.recipient(), "before");
    alice.texts(bob.recipient());
    Mnemonic second = reset(alice);
    clock.advance(Duration.ofHours(25));
    bob.send(alice.recipient(), "after");

    assertThat(alice.texts(bob.recipient())).containsExactly("before", "after");
    assertThat(phone.texts(bob.recipient()))
        .containsExactly("before", "[" + Protection.Reason.WAITING + "]");
    assertThat(phone.check()).isInstanceOf(Elsewhere.class);

    await(phone.client().keys().importMnemonic(second));
    assertThat(phone.texts(bob.recipient())).containsExactly("before", "after");
  }

  @Test
  void a_reset_replaces_an_identity_from_a_device_whose_clock_is_ahead() {
    alice.check();
    InstantSource ahead = InstantSource.offset(clock, Duration.ofSeconds(20));
    TestDevice phone = TestDevice.of(node.url(), ahead, alice.key(), DeviceStore.inMemory());
    await(phone.client().keys().reset(_ -> {}));
    Mnemonic last = reset(alice);

    assertThat(announced(alice).key()).contains(UserSecret.of(last).publicKey());
  }

  @Test
  void the_last_of_two_resets_on_different_devices_wins() {
    alice.check();
    TestDevice phone = second(alice);
    await(phone.client().keys().importMnemonic(words));
    await(alice.client().keys().reset(_ -> {}));
    Mnemonic last = reset(phone);

    assertThat(phone.check()).isInstanceOf(Ready.class);
    assertThat(alice.check()).isInstanceOf(Elsewhere.class);
    await(alice.client().keys().importMnemonic(last));
    assertThat(alice.check()).isInstanceOf(Ready.class);
  }

  @Test
  void a_first_key_that_could_not_be_published_is_published_at_the_next_use() {
    await(alice.client().plain().putIdentity(IdentityBlob.EMPTY.withName("Alice").encode(), 0));
    try (LyingNode failing = new LyingNode(node)) {
      failing.fail("/identity");
      assertThatThrownBy(alice.restarted(failing.url(), clock)::check)
          .hasCauseInstanceOf(ApiException.class);
    }

    assertThat(await(alice.client().keys().status())).isInstanceOf(Ready.class);
    assertThat(announced(alice).name()).contains("Alice");
  }
}
