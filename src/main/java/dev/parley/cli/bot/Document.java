package dev.parley.cli.bot;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;

/**
 * A value of the gateway in the bot's encrypted storage. The methods block.
 *
 * @param store its place
 */
record Document(ChatStorageImpl storage, DeviceStore store) {

  /** The document that all others of the gateway are children of. */
  static Document rootIn(ChatStorageImpl storage) {
    return new Document(storage, storage.document("bot"));
  }

  Document child(Object name) {
    return new Document(storage, store.child(name.toString()));
  }

  /** Empty if nothing is stored. */
  String text() {
    return new String(store.read().view(), StandardCharsets.UTF_8);
  }

  /** 0 if nothing is stored. */
  int number() {
    String text = text();
    return text.isEmpty() ? 0 : Integer.parseInt(text);
  }

  JsonObject json() {
    String text = text();
    return text.isEmpty() ? new JsonObject() : new JsonObject(text);
  }

  /** Stores the value as a text. */
  void set(Object value) {
    setBytes(value.toString().getBytes(StandardCharsets.UTF_8));
  }

  void setBytes(byte[] content) {
    store.update(old -> Bytes.of(content));
  }

  void delete() {
    store.update(old -> Bytes.EMPTY);
  }

  /** Runs work on any documents that changes all or nothing. It must take no lock. */
  void atomically(Runnable work) {
    storage.write(
        () -> {
          work.run();
          return null;
        });
  }
}
