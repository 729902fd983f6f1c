package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.flowable;
import static dev.parley.rxjava3.Adapters.maybe;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.client.MemberPage;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.Receipt;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.core.Single;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// [dev.parley.client.GroupClient] for RxJava 3: creates, changes and reads groups and channels.
@Stable
public final class GroupClient {

  private final dev.parley.client.GroupClient delegate;

  private GroupClient(dev.parley.client.GroupClient delegate) {
    this.delegate = delegate;
  }

  /// Wraps a future-based client.
  public static GroupClient newInstance(dev.parley.client.GroupClient delegate) {
    return new GroupClient(delegate);
  }

  /// Returns the wrapped future-based client.
  public dev.parley.client.GroupClient getDelegate() {
    return delegate;
  }

  /// Creates a group or channel, with the user as its admin. The receipt has its chat id.
  public Single<Receipt> create(ChatKind kind, String title) {
    return single(() -> delegate.create(kind, title));
  }

  /// Creates a group or channel with initial members.
  public Single<Receipt> create(ChatKind kind, String title, Map<Address, Role> members) {
    return single(() -> delegate.create(kind, title, members));
  }

  /// Adds a member, or gives one another role.
  public Single<Receipt> add(Hash chat, Address target, Role role) {
    return single(() -> delegate.add(chat, target, role));
  }

  /// Removes a member.
  public Single<Receipt> remove(Hash chat, Address target) {
    return single(() -> delegate.remove(chat, target));
  }

  public Single<Receipt> setTitle(Hash chat, String title) {
    return single(() -> delegate.setTitle(chat, title));
  }

  /// Changes the picture; an empty array removes it.
  public Single<Receipt> setPicture(Hash chat, byte[] file) {
    return single(() -> delegate.setPicture(chat, file));
  }

  public Maybe<byte[]> picture(Hash chat) {
    return maybe(() -> delegate.picture(chat));
  }

  public Single<Receipt> leave(Hash chat) {
    return single(() -> delegate.leave(chat));
  }

  /// Returns a page of members, as reported by the node; `after` is null for the first.
  public Single<MemberPage> members(Hash chat, int limit, @Nullable String after) {
    return single(() -> delegate.members(chat, limit, after));
  }

  /// Streams the members of all pages, as reported by the node.
  public Flowable<Member> allMembers(Hash chat, int pageSize) {
    return flowable(() -> delegate.allMembers(chat, pageSize));
  }

  /// Recreates a group without some members, and with this user as its creator.
  public Single<Receipt> renew(Hash chat, Set<Address> without) {
    return single(() -> delegate.renew(chat, without));
  }

  /// Sets the time after which new messages disappear; zero for never.
  public Single<Receipt> setTimer(Hash chat, Duration timer) {
    return single(() -> delegate.setTimer(chat, timer));
  }

  /// Creates a group or channel with initial members, in which new members may see earlier
  /// messages.
  public Single<Receipt> create(
      ChatKind kind, String title, Map<Address, Role> members, boolean history) {
    return single(() -> delegate.create(kind, title, members, history));
  }

  /// Changes the description; an empty one removes it. It is not encrypted.
  public Single<Receipt> setDescription(Hash chat, String description) {
    return single(() -> delegate.setDescription(chat, description));
  }

  /// Sets whether new members see earlier messages.
  public Single<Receipt> setHistory(Hash chat, boolean isOn) {
    return single(() -> delegate.setHistory(chat, isOn));
  }
}
