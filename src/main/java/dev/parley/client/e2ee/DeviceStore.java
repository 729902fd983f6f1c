package dev.parley.client.e2ee;

import dev.parley.protocol.Bytes;
import java.util.function.UnaryOperator;

/**
 * Stores what a device must remember to encrypt and decrypt, its secrets among it. The methods may
 * block, and are not called on event loops.
 */
public interface DeviceStore {

  /** What was stored last, empty at first. */
  Bytes read();

  /**
   * Replaces what is stored, as one step: other processes may do the same.
   *
   * @param change gets what is stored now. If it returns that same object, nothing is written.
   * @return what is stored then
   */
  Bytes update(UnaryOperator<Bytes> change);

  /** Forgets everything when the program ends. */
  static DeviceStore inMemory() {
    return new DeviceStore() {
      private Bytes content = Bytes.EMPTY;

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
