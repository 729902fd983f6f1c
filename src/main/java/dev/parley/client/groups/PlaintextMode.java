package dev.parley.client.groups;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;

/// The mode of a client that does not encrypt. It stores nothing, and leaves checks to the node.
final class PlaintextMode implements GroupMode {

  @Override
  public Future<List<MemberOp>> ops(Hash chat, Supplier<Future<List<MemberOp>>> download) {
    return download.get();
  }

  @Override
  public Future<List<MemberOp>> known(Hash chat) {
    return Future.succeededFuture(List.of());
  }

  @Override
  public Future<Void> keep(List<MemberOp> ops) {
    return Future.succeededFuture();
  }

  @Override
  public boolean hasRoomFor(ChatKind kind, int others) {
    return true;
  }

  @Override
  public Terms initialTerms(ChatKind kind, Terms given) {
    return given;
  }

  /// Without the ops, whoever gets the member role may have been an admin.
  @Override
  public Future<Change> prepareAdd(Hash chat, Address target, Role role) {
    return Future.succeededFuture(
        role == Role.MEMBER ? Change.demote(target) : Change.add(target, role));
  }

  @Override
  public Future<Void> added(Hash chat, Address user) {
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> verifyJoin(Hash chat) {
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> awaitTextsOf(Hash chat, Address user) {
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> checkBeforeSending(MemberOp op) {
    return Future.succeededFuture();
  }
}
