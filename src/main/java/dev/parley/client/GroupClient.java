package dev.parley.client;

import dev.parley.base.MalformedException;
import dev.parley.base.Stable;
import dev.parley.client.MemberPage.Member;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import io.vertx.core.streams.ReadStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Creates, changes and reads groups and channels for one user. Each op references the heads that
/// the node knows; if the heads change in the meantime, the op is signed again.
@Stable
public interface GroupClient {

  /// The maximum size of a group. Encrypting clients enforce it for adds, and nodes for joins.
  int MAX_MEMBERS = Limits.GROUP_MEMBERS;

  /// Creates a group or channel, with the user as its admin. The receipt has its chat id. New
  /// members see earlier messages if the network is private; see [#setHistory].
  Future<Receipt> create(ChatKind kind, String title);

  /// Like [#create(ChatKind, String)], with initial members.
  Future<Receipt> create(ChatKind kind, String title, Map<Address, Role> members);

  /// Creates a group or channel with initial members.
  ///
  /// @param history see [#setHistory]
  Future<Receipt> create(ChatKind kind, String title, Map<Address, Role> members, boolean history);

  /// Adds a member, or gives one another role. The groups of a `ChatClient` also give the newcomer
  /// the history, and fail with [RefusedException] above [#MAX_MEMBERS].
  Future<Receipt> add(Hash chat, Address target, Role role);

  /// Removes a member and revokes the member's invite links; their invitees stay. The future may
  /// fail with [ManyJoinsException].
  ///
  /// A removal or a leave hides the member's texts that are dated after it. If a chat client has
  /// such a text, it waits up to 30 seconds for the node's clock, or else fails with a
  /// [RefusedException].
  Future<Receipt> remove(Hash chat, Address target);

  /// Changes the title. The picture and the timer stay.
  Future<Receipt> setTitle(Hash chat, String title);

  /// Changes the description; an empty one removes it. It is not encrypted, and nodes keep it for
  /// ever.
  ///
  /// @return fails with [MalformedException] if the description has more than 500 bytes of UTF-8
  Future<Receipt> setDescription(Hash chat, String description);

  /// Sets the time after which new messages disappear, in whole seconds; zero for never.
  Future<Receipt> setTimer(Hash chat, Duration timer);

  /// Sets whether new members can read earlier messages. Messages written while sharing was off,
  /// and disappearing messages, are never shared.
  Future<Receipt> setHistory(Hash chat, boolean isOn);

  /// Changes the picture; an empty array removes it. It is not encrypted.
  ///
  /// @param file a PNG, JPEG or WebP of at most 4 KiB and 512 × 512 pixels. Its metadata is
  ///   removed.
  /// @return fails with [MalformedException] if the file is not such a picture
  Future<Receipt> setPicture(Hash chat, byte[] file);

  /// Returns the picture; empty if there is none that is safe to decode.
  Future<Optional<byte[]>> picture(Hash chat);

  Future<Receipt> leave(Hash chat);

  /// Returns a page of a group's members, as reported by the node.
  ///
  /// @param after the `next` of the page before, null for the first
  Future<MemberPage> members(Hash chat, int limit, @Nullable String after);

  /// Streams the items of all pages of [#members]. Pages are fetched on demand.
  ReadStream<Member> allMembers(Hash chat, int pageSize);

  /// Recreates a group with the same title, description, picture, timer, history setting, members
  /// and roles, and with this user as its creator. That is the only way to get rid of a creator
  /// whose key was stolen.
  ///
  /// @param without the members to leave out
  Future<Receipt> renew(Hash chat, Set<Address> without);
}
