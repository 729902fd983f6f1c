package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.completable;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.client.Recipient;
import dev.parley.client.devices.SharedSettings;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Single;
import java.time.Instant;

/** {@link dev.parley.client.devices.DevicesClient} for RxJava 3: what a user's devices agree on. */
@Stable
public final class DevicesClient {
  private final dev.parley.client.devices.DevicesClient delegate;

  private DevicesClient(dev.parley.client.devices.DevicesClient delegate) {
    this.delegate = delegate;
  }

  /** Wraps an object of the API with futures. */
  public static DevicesClient newInstance(dev.parley.client.devices.DevicesClient delegate) {
    return new DevicesClient(delegate);
  }

  /** The same object in the API with futures. */
  public dev.parley.client.devices.DevicesClient getDelegate() {
    return delegate;
  }

  /** The settings as this device knows them. */
  public Single<SharedSettings> settings() {
    return single(() -> delegate.settings());
  }

  /** Reads the changes of the other devices, and sends those of this one. */
  public Completable sync() {
    return completable(() -> delegate.sync());
  }

  /** Gives a person a name that only the user sees; an empty one removes it. */
  public Completable setNickname(Address user, String name) {
    return completable(() -> delegate.setNickname(user, name));
  }

  /** Notes that the user has compared the safety number with somebody, or takes that back. */
  public Completable setVerified(Address user, boolean isVerified) {
    return completable(() -> delegate.setVerified(user, isVerified));
  }

  /** Mutes a chat until a time, such as {@link SharedSettings#ALWAYS}. It leaves the archive. */
  public Completable mute(Recipient chat, Instant until) {
    return completable(() -> delegate.mute(chat, until));
  }

  /** Ends the mute of a chat. */
  public Completable unmute(Recipient chat) {
    return completable(() -> delegate.unmute(chat));
  }

  /** Pins a chat to the top of the list, or takes that back. A pinned chat leaves the archive. */
  public Completable setPinned(Recipient chat, boolean isPinned) {
    return completable(() -> delegate.setPinned(chat, isPinned));
  }

  /** Archives a chat whose newest message has this stamp, and unpins it. */
  public Completable archive(Recipient chat, long newestHlc) {
    return completable(() -> delegate.archive(chat, newestHlc));
  }

  /** Takes a chat out of the archive. */
  public Completable unarchive(Recipient chat) {
    return completable(() -> delegate.unarchive(chat));
  }

  /** Sets {@link SharedSettings#readReceipts}. */
  public Completable setReadReceipts(boolean isOn) {
    return completable(() -> delegate.setReadReceipts(isOn));
  }

  /** Enters this device in the list of devices, or renames it. Without this it is not listed. */
  public Completable nameThisDevice(String name) {
    return completable(() -> delegate.nameThisDevice(name));
  }

  /** Removes another device from the list. That locks nobody out: it returns if it is used. */
  public Completable forgetDevice(Bytes id) {
    return completable(() -> delegate.forgetDevice(id));
  }
}
