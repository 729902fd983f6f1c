package dev.parley.client.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.protocol.Bytes;
import org.junit.jupiter.api.Test;

class FolderTest {

  @Test
  void a_document_is_decrypted_once_until_somebody_changes_it() {
    ChatStorageImpl storage = ChatStorageImpl.inMemory();
    DeviceStore reader = storage.document("shared");
    DeviceStore writer = storage.document("shared");
    writer.update(_ -> Bytes.of(new byte[] {1}));

    Bytes first = reader.read();
    assertThat(reader.read()).isSameAs(first);

    writer.update(_ -> Bytes.of(new byte[] {2}));
    assertThat(reader.read().view()).containsExactly(2);
  }
}
