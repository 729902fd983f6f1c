package dev.parley.client.e2ee;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Malformed;
import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.Hkdf;
import dev.parley.client.cipher.OneTimeCipher;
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

/**
 * A copy of the user's secret in a key file, encrypted with the signing key in that file. A device
 * that gets such a file needs no words. As a store, it keeps the copy up to date.
 */
public final class SecretCopy implements DeviceStore {

  private static final int SALT_BYTES = 16;

  /** Earlier versions wrote other numbers, which make no difference to a reader. */
  private static final long EPOCH = 1;

  private final DeviceStore store;
  private final SigningKey key;
  private final Consumer<JsonObject> save;

  /** The secret in the key file. */
  private volatile @Nullable UserSecret copied;

  private SecretCopy(DeviceStore store, SigningKey key, Consumer<JsonObject> save) {
    this.store = store;
    this.key = key;
    this.save = save;
  }

  /**
   * Brings a device and its key file to the same secret, and returns a store that keeps them so.
   *
   * @param copy what the key file has
   * @param save writes a new copy into the key file
   * @throws Malformed if the copy is damaged, and the device has no secret to repair it with
   */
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
    } catch (Malformed damaged) {
      if (device.state().secret() == null) {
        throw damaged;
      }
      return;
    }
    if (!copied.equals(device.state().secret())) {
      // Either may be the newer one. The node has to say which: the device may be out of date.
      device.update(
          state ->
              state.secret() == null
                  ? state.withSecret(requireNonNull(copied), false)
                  : state.withNext(requireNonNull(copied)).withOwn(state.own().checked(0)));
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

  /** Writes the key file while the store is locked, so that no older secret overtakes a newer. */
  @Override
  public Bytes update(UnaryOperator<Bytes> change) {
    return store.update(
        before -> {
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
      long epoch = copy.getLong("epoch");
      ByteReader in = new ByteReader(Bytes.of(HexFormat.of().parseHex(copy.getString("secret"))));
      byte[] salt = in.bytes(SALT_BYTES).view();
      return UserSecret.of(
          OneTimeCipher.open(key(key, salt), header(key, epoch), in.rest().view()));
    } catch (ClassCastException | IllegalArgumentException | NullPointerException | Malformed e) {
      throw new Malformed("the key file's copy of the secret for encrypted messages is damaged");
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
