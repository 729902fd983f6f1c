package dev.parley.client.e2ee;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Persists the [DeviceState], and caches it in memory. The methods may block.
final class Device {

  private final DeviceStore store;
  private @Nullable DeviceState state;

  Device(DeviceStore store) {
    this.store = store;
  }

  synchronized DeviceState state() {
    if (state == null) {
      state = DeviceStateJson.read(store.read());
    }
    return state;
  }

  /// Atomically updates the stored state, which another process may have changed.
  synchronized DeviceState update(UnaryOperator<DeviceState> change) {
    AtomicReference<DeviceState> changed = new AtomicReference<>();
    store.update(stored -> {
      DeviceState before = DeviceStateJson.read(stored);
      changed.set(change.apply(before));
      return requireNonNull(changed.get()).equals(before)
          ? stored
          : DeviceStateJson.write(changed.get());
    });
    state = changed.get();
    return requireNonNull(state);
  }
}
