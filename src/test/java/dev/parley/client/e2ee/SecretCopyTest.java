package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.crypto.SigningKey;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The secret for encrypted messages in a key file, as the terminal and the web client write it.
class SecretCopyTest {

  private final SigningKey key = SigningKey.random();
  private final List<JsonObject> saved = new ArrayList<>();

  private static byte[] hex(JsonObject json, String field) {
    return HexFormat.of().parseHex(json.getString(field));
  }

  @Test
  void a_copy_of_any_epoch_is_read_and_one_of_epoch_1_is_written() throws IOException {
    JsonObject vector;
    try (InputStream in = SecretCopyTest.class.getResourceAsStream("/vectors/copy.json")) {
      vector = new JsonObject(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
    JsonObject copy = vector.getJsonObject("parley");
    SigningKey owner = SigningKey.of(hex(vector, "private_key"));
    UserSecret secret = UserSecret.of(hex(vector, "secret"));

    assertThat(owner.address()).hasToString(vector.getString("address"));
    JsonObject written = SecretCopy.write(secret, owner, hex(vector, "salt"));
    assertThat(written.getLong("epoch")).isOne();
    assertThat(SecretCopy.read(written, owner)).isEqualTo(secret);
    assertThat(SecretCopy.read(copy, owner)).isEqualTo(secret);
  }

  @Test
  void another_device_gets_the_secret_from_the_copy() {
    DeviceStore first = keep(DeviceStore.inMemory(), null);
    assertThat(saved).isEmpty();
    OwnKeys.create(first, new SecureRandom());

    DeviceStore second = keep(DeviceStore.inMemory(), saved.getFirst());

    assertThat(new Device(second).state()).isEqualTo(new Device(first).state());
    assertThat(saved).hasSize(1);
  }

  @Test
  void a_damaged_copy_is_repaired_by_a_device_that_has_the_secret() {
    DeviceStore store = DeviceStore.inMemory();
    assertThatThrownBy(() -> keep(store, new JsonObject())).isInstanceOf(MalformedException.class);
    OwnKeys.create(store, new SecureRandom());

    keep(store, new JsonObject());

    assertThat(SecretCopy.read(saved.getFirst(), key))
        .isEqualTo(new Device(store).state().secret());
  }

  private DeviceStore keep(DeviceStore store, JsonObject copy) {
    return SecretCopy.keep(store, key, copy, saved::add);
  }

  @Test
  void a_changed_copy_and_another_key_are_refused() {
    JsonObject copy = SecretCopy.write(UserSecret.random(new SecureRandom()), key, new byte[16]);

    assertThatThrownBy(() -> SecretCopy.read(copy, SigningKey.random()))
        .isInstanceOf(MalformedException.class);
    assertThatThrownBy(() -> SecretCopy.read(copy.copy().put("epoch", 4), key))
        .isInstanceOf(MalformedException.class);
    assertThatThrownBy(() -> SecretCopy.read(new JsonObject(), key))
        .isInstanceOf(MalformedException.class);
  }
}
