package dev.parley.client.e2ee;

import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The user's secrets at one moment, for a client that forgets old ones after it has stored what
 * they open. The methods that change something block.
 */
public final class HeldSecrets {

  private final Device device;
  private final DeviceState state;
  private final long nowMs;

  HeldSecrets(Device device, long nowMs) {
    this.device = device;
    this.state = device.state();
    this.nowMs = nowMs;
  }

  /** The first epoch of the present keys that the device has; the largest int if it has none. */
  public long firstEpoch() {
    return presentLine().map(line -> line.oldest().epoch()).orElse((long) Integer.MAX_VALUE);
  }

  private Optional<Keyring.Line> presentLine() {
    return state.own().key().flatMap(state.keyring()::line);
  }

  /** When the newest secret that may be forgotten was replaced; 0 if there is none. */
  public long lastOldMs() {
    return presentLine().isEmpty() ? 0 : state.keyring().lastOldMs(nowMs);
  }

  /** Keeps message keys, so that the user can still give them without the secrets. */
  public void keep(Hash chat, KeyOffer offer, long untilMs) {
    if (!offer.keys().isEmpty()) {
      // An offer has the newest key first, and the device evicts from the beginning.
      List<MessageKey> keys = new ArrayList<>(offer.keys());
      Collections.reverse(keys);
      device.update(now -> now.withGivenKeys(chat, keys, untilMs - DeviceState.GivenKeys.KEPT_MS));
    }
  }

  /** Returns false, and forgets nothing, if the secrets have changed: they may open more now. */
  public boolean forgetOld() {
    Keyring fewer = state.keyring().withoutOld(nowMs);
    return device
        .update(now -> now.keyring().equals(state.keyring()) ? now.withKeyring(fewer) : now)
        .keyring()
        .equals(fewer);
  }
}
