package dev.parley.client.e2ee;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.Hkdf;
import dev.parley.client.cipher.OneTimeCipher;
import dev.parley.client.http.JsonFields;
import dev.parley.crypto.SharedRandom;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Keeps a copy of the user's secret in the key file, encrypted with that file's signing key, so
/// that a device with the file needs no mnemonic. It decorates a [DeviceStore], and updates the
/// copy when the secret changes.
public final class SecretCopy implements DeviceStore {

  private static final int SALT_BYTES = 16;

  /// The value written to the legacy field "epoch". Other values, from earlier versions, are
  /// equally readable.
  private static final long EPOCH = 1;

  private final DeviceStore store;
  private final SigningKey key;
  private final Consumer<JsonObject> save;

  /// The secret in the key file.
  private volatile @Nullable UserSecret copied;

  private SecretCopy(DeviceStore store, SigningKey key, Consumer<JsonObject> save) {
    this.store = store;
    this.key = key;
    this.save = save;
  }

  /// Reconciles the secrets of a device and of its key file, and returns a store that keeps them in
  /// sync.
  ///
  /// @param copy the encrypted secret from the key file
  /// @param save writes a new copy into the key file
  /// @throws MalformedException if the copy is damaged, and the device has no secret to repair it
  ///   with
  public static DeviceStore keep(
      DeviceStore store, SigningKey key, @Nullable JsonObject copy, Consumer<JsonObject> save) {
    SecretCopy keeping = new SecretCopy(store, key, save);
    Device device = new Device(store);
    if (copy != null) {
      keeping.restore(copy, device);
    }
    keeping.copy(device.state());
    return keeping;
  }

  private void restore(JsonObject copy, Device device) {
    try {
      copied = read(copy, key);
    } catch (MalformedException damaged) {
      if (device.state().secret() == null) {
        throw damaged;
      }
      return;
    }
    if (!copied.equals(device.state().secret())) {
      // Either secret may be the newer one, so the identity published at the node has to decide.
      device.update(state ->
          state.secret() == null
              ? state.withSecret(requireNonNull(copied), false)
              : state.withNext(requireNonNull(copied)).withOwn(state.own().unchecked()));
    }
  }

  private void copy(DeviceState state) {
    Optional<UserSecret> changed = state.currentSecret().filter(secret -> !secret.equals(copied));
    boolean isUndecided =
        copied != null && copied.equals(state.next()) && state.own().checkedMs() == 0;
    if (changed.isPresent() && !isUndecided) {
      byte[] salt = new byte[SALT_BYTES];
      SharedRandom.INSTANCE.nextBytes(salt);
      save.accept(write(changed.get(), key, salt));
      copied = changed.get();
    }
  }

  @Override
  public Bytes read() {
    return store.read();
  }

  /// Writes the key file under the store's lock, so that an older secret cannot overwrite a newer
  /// one.
  @Override
  public Bytes update(UnaryOperator<Bytes> change) {
    return store.update(before -> {
      Bytes after = change.apply(before);
      if (after != before) {
        copy(DeviceStateJson.read(after));
      }
      return after;
    });
  }

  @Override
  public DeviceStore child(String name) {
    return store.child(name);
  }

  static JsonObject write(UserSecret secret, SigningKey key, byte[] salt) {
    byte[] box = OneTimeCipher.seal(key(key, salt), header(key, EPOCH), secret.bytes());
    byte[] sealed = ByteBuffer.allocate(salt.length + box.length).put(salt).put(box).array();
    return new JsonObject().put("epoch", EPOCH).put("secret", HexFormat.of().formatHex(sealed));
  }

  static UserSecret read(JsonObject copy, SigningKey key) {
    try {
      long epoch = JsonFields.integer(copy, "epoch");
      ByteReader in =
          new ByteReader(Bytes.of(HexFormat.of().parseHex(JsonFields.text(copy, "secret"))));
      byte[] salt = in.bytes(SALT_BYTES).view();
      return UserSecret.of(
          OneTimeCipher.open(key(key, salt), header(key, epoch), in.rest().view()));
    } catch (IllegalArgumentException | MalformedException _) {
      throw new MalformedException(
          "the key file's copy of the secret for encrypted messages is damaged");
    }
  }

  private static byte[] key(SigningKey key, byte[] salt) {
    return Hkdf.derive(salt, key.privateKey(), "copy", OneTimeCipher.KEY_BYTES);
  }

  private static byte[] header(SigningKey key, long epoch) {
    return ByteBuffer.allocate(key.address().length() + 4)
        .put(key.address().view())
        .putInt((int) epoch)
        .array();
  }
}
