package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Strangers send keys that nobody asked for, to make the file with the user's secrets too large.
 */
class KeyFloodAttackTest {

  private static final int STRANGERS = 128;
  private static final int KEYS = 2_048;

  @Test
  void the_file_stays_small_and_keeps_the_newest_keys(@TempDir Path directory) {
    byte[] secrets = new byte[KEYS * MessageKey.BYTES];
    new Random(1).nextBytes(secrets);
    List<MessageKey> keys = MessageKey.all(Bytes.of(secrets));
    Path file = directory.resolve("key.json.e2ee");
    DeviceStore store = new EncryptedFile(file, SigningKey.random());

    new Device(store)
        .update(
            state -> {
              for (int stranger = 1; stranger <= STRANGERS; stranger++) {
                state = state.withGivenKeys(chat(stranger), keys, 0);
              }
              return state;
            });

    assertThat(new Device(store).state().givenKeys().get(chat(STRANGERS)).keys()).isEqualTo(keys);
    assertThat(file.toFile().length()).isLessThan(2 * 1024 * 1024);
  }

  private static Hash chat(int stranger) {
    return Hash.of(Blake3.hash(new byte[] {(byte) stranger}));
  }
}
