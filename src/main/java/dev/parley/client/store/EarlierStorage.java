package dev.parley.client.store;

import dev.parley.base.Malformed;
import dev.parley.base.SecretFile;
import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.Hkdf;
import dev.parley.client.cipher.OneTimeCipher;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Reads the user's secret from the file {@code FILE.e2ee}, in which an earlier version kept it. It
 * may be the only copy. All else that lay beside a key file then is fetched from the node again.
 */
final class EarlierStorage {

  private static final int NONCE_BYTES = 16;
  private static final int MAX_BYTES = 16 * 1024 * 1024;

  private EarlierStorage() {}

  /** Gives a storage without keys the content of that file, if there is one, and returns it. */
  static DeviceStore takeKeys(Path keyFile, SigningKey key, DeviceStore keys) {
    Path file = fileBeside(keyFile);
    if (!Files.exists(file) || !keys.read().isEmpty()) {
      return keys;
    }
    Bytes content = read(file, key);
    keys.update(stored -> stored.isEmpty() ? content : stored);
    LoggerFactory.getLogger(ChatStorage.class)
        .warn(
            "Your keys were moved from {} into one database, and your messages are fetched from the node again. This version does not read the other files beside your key file.",
            file);
    return keys;
  }

  static Path fileBeside(Path keyFile) {
    return keyFile.resolveSibling(keyFile.getFileName() + ".e2ee");
  }

  private static Bytes read(Path file, SigningKey key) {
    try {
      ByteReader in = new ByteReader(Bytes.of(SecretFile.read(file, MAX_BYTES)));
      byte[] nonce = in.bytes(NONCE_BYTES).view();
      byte[] fileKey = Hkdf.derive(nonce, key.privateKey(), "file", OneTimeCipher.KEY_BYTES);
      return new ByteReader(Bytes.of(OneTimeCipher.open(fileKey, nonce, in.rest().view()))).sized();
    } catch (IOException e) {
      throw new StorageException("cannot read " + file + ": " + e, e);
    } catch (Malformed e) {
      throw new StorageException(file + " belongs to another key, or is damaged. Move it away", e);
    }
  }
}
