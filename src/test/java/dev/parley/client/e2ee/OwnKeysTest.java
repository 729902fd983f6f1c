package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import dev.parley.client.ApiNode;
import dev.parley.client.IdentityBlob;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.KeyStatus.Elsewhere;
import dev.parley.client.e2ee.KeyStatus.Ready;
import dev.parley.client.e2ee.KeyStatus.Unpublished;
import dev.parley.crypto.Mnemonic;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of a user over time and on several devices. */
class OwnKeysTest {

  @TempDir private Path data;

  private final TestClock clock = new TestClock();
  private final Mnemonic words = Mnemonic.random(12, new SecureRandom());

  private ApiNode node;
  private TestDevice alice;
  private TestDevice bob;

  @BeforeEach
  void start() {
    node = ApiNode.at(data, clock);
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

  /** Another device with the same signing key. */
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

  /** Returns the second set of words. */
  private static Mnemonic reset(TestDevice device) {
    AtomicReference<Mnemonic> shown = new AtomicReference<>();
    await(device.client().keys().reset(shown::set));
    return shown.get();
  }

  private void sendAfterRenewal(String text) {
    clock.advance(Duration.ofDays(8));
    alice.check();
    bob.send(alice.recipient(), text);
  }

  @Test
  void a_device_from_the_words_reads_all_epochs() {
    List<String> texts = List.of("first", "second", "third");
    texts.forEach(this::sendAfterRenewal);

    assertThat(announced(alice).epoch()).isEqualTo(3);
    assertThat(fromWords().texts(bob.recipient())).isEqualTo(texts);
  }

  @Test
  void the_first_words_open_the_time_before_a_reset_and_the_second_words_the_rest() {
    List.of("first", "second").forEach(this::sendAfterRenewal);
    Mnemonic second = reset(alice);
    sendAfterRenewal("third");
    TestDevice phone = fromWords();

    assertThat(phone.check()).isInstanceOf(Elsewhere.class);
    assertThat(phone.texts(bob.recipient())).startsWith("first", "second").doesNotContain("third");
    await(phone.client().keys().enterWords(second));
    assertThat(phone.texts(bob.recipient())).containsExactly("first", "second", "third");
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

    assertThatThrownBy(
            () ->
                await(
                    alice
                        .client()
                        .keys()
                        .reset(
                            second -> {
                              throw new IllegalStateException("no screen");
                            })))
        .hasMessageContaining("no screen");

    assertThat(announced(alice).epoch()).isEqualTo(1);
    assertThat(publicKeys(alice)).hasSize(1);
  }

  @Test
  void the_first_key_is_published_without_a_question() {
    assertThat(alice.check()).isInstanceOf(Ready.class);
    assertThat(announced(alice).epoch()).isEqualTo(1);
  }

  @Test
  void a_name_stays_when_the_key_is_published_and_renewed() {
    await(alice.client().plain().putIdentity(IdentityBlob.EMPTY.withName("Alice").encode()));
    alice.check();
    assertThat(announced(alice).name()).contains("Alice");

    clock.advance(Duration.ofDays(8));
    alice.check();
    assertThat(announced(alice).epoch()).isEqualTo(2);
    assertThat(announced(alice).name()).contains("Alice");
  }

  @Test
  void replacing_an_identity_of_another_format_needs_confirmation() {
    Bytes other = Bytes.of("my page is example.org".getBytes());
    await(alice.client().plain().putIdentity(other));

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
    assertThat(phone.texts(bob.recipient()))
        .containsExactly("[encrypted for a key that this device does not have]");

    assertThat(await(phone.client().keys().enterWords(words))).isInstanceOf(Ready.class);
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

    assertThatThrownBy(() -> await(phone.client().keys().enterWords(other)))
        .hasCauseInstanceOf(Malformed.class);
  }

  @Test
  void keys_are_renewed_weekly_and_other_devices_follow_by_themselves() {
    alice.check();
    TestDevice phone = second(alice);
    await(phone.client().keys().enterWords(words));
    for (int week = 0; week < 3; week++) {
      clock.advance(Duration.ofDays(8));
      alice.check();
    }
    bob.check();
    bob.send(alice.recipient(), "a month later");

    assertThat(announced(alice).epoch()).isEqualTo(4);
    assertThat(phone.texts(bob.recipient())).containsExactly("a month later");
  }

  @Test
  void a_renewed_key_is_followed_when_only_an_earlier_message_names_it() {
    alice.check();
    TestDevice phone = second(alice);
    await(phone.client().keys().enterWords(words));
    clock.advance(Duration.ofDays(7).minusHours(1));
    phone.check();
    clock.advance(Duration.ofHours(2));
    alice.check();
    Map<Address, Role> members = Map.of(alice.address(), Role.MEMBER);
    Hash group = await(bob.client().plain().groups().create(ChatKind.GROUP, "Tea", members)).chat();
    bob.send(group, "with the key");
    clock.advance(Duration.ofSeconds(1));
    bob.send(group, "without the key");

    ReadPage page =
        await(phone.client().messages(new Recipient.Group(group), MessageFilter.latest(1)));

    assertThat(page.messages())
        .extracting(read -> read.message().text())
        .containsExactly("without the key");
  }

  @Test
  void old_recovery_words_still_work() {
    alice.check();
    Bytes first = announced(alice).key();
    for (int week = 0; week < 10; week++) {
      clock.advance(Duration.ofDays(8));
      alice.check();
    }
    assertThat(publicKeys(alice)).doesNotContain(first);
    TestDevice phone = second(alice);

    assertThat(await(phone.client().keys().enterWords(words)))
        .isInstanceOfSatisfying(Ready.class, ready -> assertThat(ready.epoch()).isEqualTo(11));
  }

  @Test
  void secrets_that_are_no_longer_needed_are_deleted() {
    alice.check();
    Keyring first = new Device(alice.store()).state().keyring();
    InboxKey old = first.ownKeys().get(0).key();
    clock.advance(Duration.ofDays(8));
    alice.check();
    clock.advance(Duration.ofDays(37));
    alice.check();
    assertThat(publicKeys(alice)).contains(old.publicKey());

    clock.advance(Duration.ofDays(2));
    alice.check();
    assertThat(publicKeys(alice)).doesNotContain(old.publicKey()).hasSize(2);
  }

  @Test
  void secrets_are_kept_longer_if_the_node_keeps_messages_longer() {
    node.close();
    node = ApiNode.keeping(Duration.ofDays(100), data, clock);
    TestDevice carol = TestDevice.create(node.url(), clock);
    carol.check();
    Bytes old = publicKeys(carol).get(0);
    clock.advance(Duration.ofDays(8));
    carol.check();
    clock.advance(Duration.ofDays(107));
    carol.check();
    assertThat(publicKeys(carol)).contains(old);

    clock.advance(Duration.ofDays(2));
    carol.check();
    assertThat(publicKeys(carol)).doesNotContain(old);
  }

  private static List<Bytes> publicKeys(TestDevice device) {
    return new Device(device.store())
        .state().keyring().ownKeys().stream().map(own -> own.key().publicKey()).toList();
  }

  @Test
  void after_a_reset_old_messages_open_and_other_devices_need_the_new_words() {
    alice.check();
    TestDevice phone = second(alice);
    await(phone.client().keys().enterWords(words));
    bob.send(alice.recipient(), "before");
    Mnemonic second = reset(alice);
    clock.advance(Duration.ofHours(25));
    bob.send(alice.recipient(), "after");

    assertThat(announced(alice).epoch()).isEqualTo(2);
    assertThat(alice.texts(bob.recipient())).containsExactly("before", "after");
    assertThat(phone.texts(bob.recipient()))
        .containsExactly("before", "[encrypted for a key that this device does not have]");
    assertThat(phone.check()).isInstanceOf(Elsewhere.class);

    await(phone.client().keys().enterWords(second));
    assertThat(phone.texts(bob.recipient())).containsExactly("before", "after");
  }

  @Test
  void a_reset_does_not_publish_a_due_renewal_of_the_old_keys_first() {
    alice.check();
    clock.advance(Duration.ofDays(8));
    await(alice.client().keys().reset());

    assertThat(announced(alice).epoch()).isEqualTo(2);
  }

  @Test
  void a_reset_replaces_an_identity_from_a_device_whose_clock_is_ahead() {
    alice.check();
    InstantSource ahead = InstantSource.offset(clock, Duration.ofSeconds(20));
    TestDevice phone = TestDevice.of(node.url(), ahead, alice.key(), DeviceStore.inMemory());
    await(phone.client().keys().reset());
    await(alice.client().keys().reset());

    assertThat(announced(alice).epoch()).isEqualTo(3);
  }

  @Test
  void keys_that_a_reset_replaced_are_not_used_again_when_another_device_announces_them() {
    alice.check();
    Bytes old = announced(alice).encode();
    await(alice.client().keys().reset());
    clock.advance(Duration.ofSeconds(1));
    await(second(alice).client().plain().putIdentity(old));

    assertThat(alice.check()).isInstanceOf(Elsewhere.class);
    assertThat(await(alice.client().keys().enterWords(words))).isInstanceOf(Ready.class);
  }

  @Test
  void the_last_of_two_resets_on_different_devices_wins() {
    alice.check();
    TestDevice phone = second(alice);
    await(phone.client().keys().enterWords(words));
    await(alice.client().keys().reset());
    Mnemonic last = reset(phone);

    assertThat(phone.check()).isInstanceOf(Ready.class);
    assertThat(alice.check()).isInstanceOf(Elsewhere.class);
    await(alice.client().keys().enterWords(last));
    assertThat(alice.check()).isInstanceOf(Ready.class);
  }
}
