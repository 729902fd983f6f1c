package dev.parley.client.chat;

import dev.parley.base.Malformed;
import dev.parley.client.ApiException;
import dev.parley.client.Change;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.GroupClient;
import dev.parley.client.IdentityBlob;
import dev.parley.client.MessageFilter;
import dev.parley.client.OpSender;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.Retries;
import dev.parley.client.UntrustedAnswerException;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.Network;
import dev.parley.client.network.OwnGroups;
import dev.parley.crypto.Consent;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import dev.parley.protocol.Terms;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Moves a user from a stolen key to a new one. It notes no progress: each step finds out from the
 * node whether it is done, so after a crash all of it can run again. For one use only.
 */
final class LockOut {
  private static final int PAGE = 500;

  /** The most pages to read of one list, since a thief or a node could make it endless. */
  private static final int PAGES = 40;

  private final ChatClient old;
  private final ChatStorage oldStorage;
  private final ChatClient next;
  private final ChatStorage nextStorage;
  private final SigningKey nextKey;

  /** Signs with the old key. The lock-out must not stop because a thief has flooded a link. */
  private final ParleyClient leaving;

  /** The accepted chats of the old key. */
  private final Map<Hash, Conversation> chats = new LinkedHashMap<>();

  LockOut(ChatClient old, SigningKey nextKey, ChatStorage nextStorage) {
    this.old = old;
    this.oldStorage = old.storage();
    this.leaving = old.encrypted().plain().allowingManyJoins();
    this.next = ChatClient.of(leaving.signedBy(nextKey), nextStorage);
    this.nextStorage = nextStorage;
    this.nextKey = nextKey;
  }

  /** The old key names the new one as its successor. */
  Future<LockedOut> bySuccession() {
    return handOver()
        .recover(
            failure -> isRefused(failure) ? Future.succeededFuture() : Future.failedFuture(failure))
        .compose(done -> enter())
        .compose(done -> moveIn());
  }

  /** The new key comes in by an admin's link. */
  Future<LockedOut> byLink(JoinLink link) {
    return next.network()
        .get()
        .<Void>mapEmpty()
        .recover(
            failure ->
                isRefused(failure)
                    ? next.links().join(link).mapEmpty()
                    : Future.failedFuture(failure))
        .compose(done -> moveIn());
  }

  private static boolean isRefused(Throwable failure) {
    return failure instanceof ApiException refusal && refusal.code().equals("not_invited");
  }

  private Future<Void> handOver() {
    return old.network()
        .get()
        .compose(
            network ->
                old.encrypted()
                    .readKeyChanges()
                    .compose(this::requireMayLeave)

                    // The shared settings are not read again: the latest changes may be the
                    // thief's.
                    .compose(may -> listChats(null, PAGES))
                    .compose(
                        listed ->
                            oldStorage.history() == null
                                ? Future.succeededFuture()
                                : each(chats.values(), this::saveMessages))
                    .compose(saved -> new OwnGroups(leaving).all())
                    .compose(groups -> each(groups, group -> leaveGroup(group.chat())))
                    .compose(left -> leaveRoster(network)));
  }

  /** The node would refuse only the last step, and the user would be out of all groups. */
  private Future<Void> requireMayLeave(KeyChanges changes) {
    if (changes.mustWait(old.address(), leaving.nowMs())) {
      return Future.failedFuture(
          new Malformed(
              "you got this key less than a day ago: wait, or ask an admin to replace it"));
    }
    return changes.isOut(next.address()) || old.address().equals(next.address())
        ? Future.failedFuture(new Malformed("the new key has been in this network before"))
        : Future.succeededFuture();
  }

  private Future<Void> listChats(String after, int pages) {
    return old.conversations(InboxFilter.ACCEPTED, PAGE, after)
        .compose(
            answer -> {
              answer.page().conversations().forEach(chat -> chats.put(chat.chat(), chat));
              String more = answer.page().next();
              return more == null || pages == 1
                  ? Future.succeededFuture()
                  : listChats(more, pages - 1);
            });
  }

  /** The new key can read none of the old messages, so the history gets them now. */
  private Future<?> saveMessages(Conversation chat) {
    return saveMessages(chat.recipient(), MessageFilter.latest(PAGE), PAGES);
  }

  private Future<Void> saveMessages(Recipient chat, MessageFilter filter, int pages) {
    return old.messages(chat, filter)
        .compose(
            answer -> {
              String more = answer.page().next();
              return more == null || pages == 1
                  ? Future.succeededFuture()
                  : saveMessages(chat, filter.next(more), pages - 1);
            });
  }

  private Future<?> leaveGroup(Hash chat) {
    GroupClient groups = leaving.groups();
    return groups
        .ops(chat)
        .compose(ops -> leaving.compute(() -> GroupState.of(ops)))
        .compose(
            state -> {
              if (!state.membership(old.address()).isAdmin()
                  || state.membership(next.address()).isAdmin()) {
                return groups.leave(chat);
              }
              Change add = Change.add(next.address(), Role.ADMIN);
              Change leave = Change.remove(old.address(), Role.MEMBER);
              // In one request: a full group has no room for both keys.
              return GroupClient.isFull(state)
                  ? groups
                      .sender()
                      .sendAll(chat, List.of(add, leave))
                      .recover(stale -> groups.leave(chat))
                  : groups.sender().send(chat, add).compose(added -> groups.leave(chat));
            });
  }

  private Future<Void> leaveRoster(Network network) {
    Terms terms = Consent.terms(network.id(), old.address(), nextKey);
    Change leave = Change.remove(old.address(), Role.MEMBER).withTerms(terms);
    OpSender sender = leaving.groups().sender();
    Future<?> promoted =
        network.isAdmin()
            ? sender.send(network.id(), Change.add(next.address(), Role.ADMIN))
            : Future.succeededFuture();
    return promoted.compose(done -> sender.send(network.id(), leave)).mapEmpty();
  }

  private Future<?> enter() {
    JsonObject body = new JsonObject().put("predecessor", old.address().toString());
    return next.encrypted()
        .plain()
        .requests()
        .query("/network/successors", body, json -> json)
        .recover(
            failure ->
                Future.failedFuture(
                    isRefused(failure)
                        ? new Malformed(
                            "the old key is out of the network, and did not name this one: ask an admin for a link that replaces it")
                        : failure));
  }

  private Future<LockedOut> moveIn() {
    return leaving
        .compute(this::copyStorage)
        .compose(copied -> next.encrypted().keys().restore())
        .compose(published -> copyProfile())
        .compose(
            published -> leaving.compute(() -> nextStorage.shared().read().contacts().keySet()))
        .compose(contacts -> each(contacts, this::copyTimer))
        .compose(done -> next.devices().sync())
        .compose(done -> new OwnGroups(next.encrypted().plain()).all())
        .compose(this::report);
  }

  private Void copyStorage() {
    long nowMs = leaving.nowMs();
    // The peers know no timer in the new dialogs, so each is set again by a message.
    nextStorage
        .shared()
        .merge(
            oldStorage.shared().entries().stream().filter(entry -> !entry.isTimer()).toList(),
            nowMs);
    nextStorage.shared().addFormerKey(old.address(), nowMs);
    if (oldStorage.history() != null) {
      oldStorage.history().conversations().stream()
          .filter(Conversation::accepted)
          .forEach(chat -> chats.putIfAbsent(chat.chat(), chat));
      if (nextStorage.history() != null) {
        nextStorage.history().whole().takeOver(oldStorage.history());
      }
    }
    List<DeviceMap.Accepted> dialogs = new ArrayList<>();
    for (Conversation chat : chats.values()) {
      if (chat.peer() != null) {
        Address peer = chat.peer().equals(old.address()) ? next.address() : chat.peer();
        dialogs.add(new DeviceMap.Accepted(new Recipient.Peer(peer), 0, chat.activityMs()));
      }
    }
    nextStorage.shared().addAccepted(dialogs, nowMs);
    return null;
  }

  private Future<Void> copyProfile() {
    ParleyClient client = next.encrypted().plain();
    return client
        .identity(old.address())
        .map(found -> found.flatMap(it -> IdentityBlob.parse(it.blob())).orElse(IdentityBlob.EMPTY))
        .compose(
            profile ->
                profile
                    .name()
                    .map(next.encrypted()::setName)
                    .orElseGet(Future::succeededFuture)
                    .compose(
                        named ->
                            profile
                                .picture()
                                .map(next::setPicture)
                                .orElseGet(Future::succeededFuture)));
  }

  /** Otherwise new messages would stay, in a dialog where they used to disappear. */
  private Future<?> copyTimer(Address peer) {
    Recipient dialog = new Recipient.Peer(peer);
    return peer.equals(old.address())
        ? Future.succeededFuture()
        : leaving
            .compute(() -> old.reader().notes().read(dialog).duration())
            .compose(timer -> KeyChangeClient.keepTimer(next, dialog, timer));
  }

  private Future<LockedOut> report(List<Conversation> groups) {
    Map<Hash, String> waiting = new LinkedHashMap<>();
    chats.values().stream()
        .filter(chat -> chat.peer() == null)
        .forEach(chat -> waiting.put(chat.chat(), chat.title()));
    groups.forEach(group -> waiting.remove(group.chat()));
    List<Hash> created = new ArrayList<>();
    return each(groups, group -> accept(group, created))
        .compose(done -> next.network().letInBy(old.address()).otherwise(List.of()))
        .map(invited -> new LockedOut(created, waiting, invited));
  }

  /** Accepts a group that the old key had accepted, and notes if that key has created it. */
  private Future<?> accept(Conversation group, List<Hash> created) {
    return next.encrypted()
        .groupOps(group.chat())
        .compose(
            ops -> {
              if (ops.stream()
                  .anyMatch(
                      op -> op.type() == OpType.CREATE && op.author().equals(old.address()))) {
                created.add(group.chat());
              }
              long added =
                  ops.stream()
                      .filter(op -> op.target().equals(next.address()))
                      .mapToLong(MemberOp::hlc)
                      .max()
                      .orElse(0);
              return group.accepted()
                      || !chats.containsKey(group.chat()) && !created.contains(group.chat())
                  ? Future.succeededFuture()
                  : next.markRead(group.recipient(), added);
            });
  }

  /**
   * Runs a step for each chat. One chat that fails must not stop the lock-out, since a thief can
   * make such chats. An outage does stop it, so that no group is left behind for that.
   */
  private static <T> Future<Void> each(Collection<T> chats, Function<T, Future<?>> step) {
    Future<Void> done = Future.succeededFuture();
    for (T chat : List.copyOf(chats)) {
      done =
          done.compose(before -> step.apply(chat).<Void>mapEmpty().recover(LockOut::skipIfFinal));
    }
    return done;
  }

  private static Future<Void> skipIfFinal(Throwable failure) {
    boolean isAboutChat =
        failure instanceof ApiException refusal
            ? refusal.code().equals("group_busy")
                || !isRefused(failure) && !Retries.isTemporary(failure)
            : failure instanceof UntrustedAnswerException
                || failure instanceof Malformed
                || failure instanceof NoEncryptionException
                || failure instanceof MissingKeysException;
    return isAboutChat ? Future.succeededFuture() : Future.failedFuture(failure);
  }
}
