package dev.parley.client.e2ee;

import dev.parley.protocol.Bytes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/// Stores the state that a device needs to encrypt and decrypt, including its secrets. The methods
/// may block, and are not called on event loops.
public interface DeviceStore {

  /// The stored content; initially empty.
  Bytes read();

  /// Updates the content atomically, also with respect to other processes.
  ///
  /// @param change gets the current content. If it returns that same object, nothing is written.
  /// @return the new content
  Bytes update(UnaryOperator<Bytes> change);

  /// Returns a named, initially empty sub-store, such as the one for the keys of a chat.
  DeviceStore child(String name);

  /// A store in memory, whose content is lost when the program ends.
  static DeviceStore inMemory() {
    return new DeviceStore() {
      private final Map<String, DeviceStore> children = new ConcurrentHashMap<>();
      private Bytes content = Bytes.EMPTY;

      @Override
      public DeviceStore child(String name) {
        return children.computeIfAbsent(name, _ -> inMemory());
      }

      @Override
      public synchronized Bytes read() {
        return content;
      }

      @Override
      public synchronized Bytes update(UnaryOperator<Bytes> change) {
        content = change.apply(content);
        return content;
      }
    };
  }
}
