package dev.parley.client.groups;

import dev.parley.client.http.SignedRequests;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;

/// What a group client does differently if it encrypts. The members then decide who gets a key, so
/// the client stores the ops, and checks against them what it would otherwise leave to the node.
public sealed interface GroupMode permits PlaintextMode, EncryptedMode {

  static GroupMode plaintext() {
    return new PlaintextMode();
  }

  static GroupMode encrypted(SignedRequests requests, OpStore store) {
    return new EncryptedMode(requests, store);
  }

  /// Returns all ops of a group. Fails if the node withholds some.
  ///
  /// @param download fetches all ops, for a client that stores none
  Future<List<MemberOp>> ops(Hash chat, Supplier<Future<List<MemberOp>>> download);

  /// Returns a group's stored ops, without a request.
  Future<List<MemberOp>> known(Hash chat);

  /// Stores verified ops of one group, if this client stores any.
  Future<Void> keep(List<MemberOp> ops);

  /// Whether a new chat has room for its creator and this many others.
  boolean hasRoomFor(ChatKind kind, int others);

  /// Returns the terms of a new chat: the given ones, and those that this client needs.
  Terms initialTerms(ChatKind kind, Terms given);

  /// Returns the change that gives a user a role, once it may be signed.
  Future<Change> prepareAdd(Hash chat, Address target, Role role);

  /// Called after the user has added a member, or has joined. Never fails.
  Future<Void> added(Hash chat, Address user);

  /// Fails if the node has reported a join, but the stored ops do not make the user a member.
  Future<Void> verifyJoin(Hash chat);

  /// Waits until a user's role can end without hiding a text that this client has stored.
  Future<Void> awaitTextsOf(Hash chat, Address user);

  /// Fails if a signed op must not be sent, because it would have no effect on this device.
  Future<Void> checkBeforeSending(MemberOp op);
}
