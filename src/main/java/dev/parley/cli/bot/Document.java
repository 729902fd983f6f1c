package dev.parley.cli.bot;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;

/// One value of the gateway in the bot's encrypted storage. The methods block.
record Document(ChatStorageImpl storage, DeviceStore store) {

  static Document rootIn(ChatStorageImpl storage) {
    return new Document(storage, storage.document("bot"));
  }

  Document child(Object name) {
    return new Document(storage, store.child(name.toString()));
  }

  /// Reads the value as text; empty if it is unset.
  String text() {
    return new String(store.read().view(), StandardCharsets.UTF_8);
  }

  /// Reads the value as an integer; 0 if it is unset.
  int number() {
    String text = text();
    return text.isEmpty() ? 0 : Integer.parseInt(text);
  }

  JsonObject json() {
    String text = text();
    return text.isEmpty() ? new JsonObject() : new JsonObject(text);
  }

  void set(Object value) {
    setBytes(value.toString().getBytes(StandardCharsets.UTF_8));
  }

  void setBytes(byte[] content) {
    store.update(_ -> Bytes.of(content));
  }

  void delete() {
    store.update(_ -> Bytes.EMPTY);
  }

  /// Runs work on any documents in one transaction. The work must not take a lock.
  void atomically(Runnable work) {
    storage.write(() -> {
      work.run();
      return null;
    });
  }
}
