package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.Hkdf;
import dev.parley.client.cipher.OneTimeCipher;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A copy of the user's secret in a key file, encrypted with the signing key in that file. A device
 * that gets such a file needs no words.
 */
public final class SecretCopy {

  /** The name of the JSON field in the key file that holds the copy. */
  public static final String MEMBER = "parley";

  private static final int SALT_BYTES = 16;

  /** Earlier versions wrote other numbers, which make no difference to a reader. */
  private static final long EPOCH = 1;

  private SecretCopy() {}

  /** The copy of a device's present secret, empty if it has none. */
  public static Optional<JsonObject> of(DeviceStore store, SigningKey key, SecureRandom random) {
    return new Device(store)
        .state()
        .presentSecret()
        .map(
            secret -> {
              byte[] salt = new byte[SALT_BYTES];
              random.nextBytes(salt);
              return write(secret, key, salt);
            });
  }

  static JsonObject write(UserSecret secret, SigningKey key, byte[] salt) {
    byte[] box = OneTimeCipher.seal(key(key, salt), header(key, EPOCH), secret.bytes());
    byte[] sealed = ByteBuffer.allocate(salt.length + box.length).put(salt).put(box).array();
    return new JsonObject().put("epoch", EPOCH).put("secret", HexFormat.of().formatHex(sealed));
  }

  /** Gives the secret to a device that has none; throws {@link Malformed} if it is damaged. */
  public static void restore(JsonObject copy, SigningKey key, DeviceStore store) {
    UserSecret secret = read(copy, key);
    new Device(store).update(state -> state.withFirstSecret(secret, false));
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
