package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;

import dev.parley.base.Malformed;
import dev.parley.client.ApiException;
import dev.parley.client.Change;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.GroupClient;
import dev.parley.client.OpSender;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.Retries;
import dev.parley.client.UntrustedAnswerException;
import dev.parley.client.content.Content;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.Network;
import dev.parley.client.network.OwnGroups;
import dev.parley.client.store.ChatStorage;
import dev.parley.client.store.History;
import dev.parley.client.store.Position;
import dev.parley.client.store.StoredChat;
import dev.parley.client.store.StoredMessage;
import dev.parley.crypto.Consent;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signed;
import dev.parley.protocol.Terms;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Moves a user from a stolen key to a new one. It notes no progress: each step finds out from the
 * node whether it is done, so after a crash all of it can run again. For one use; the methods
 * block.
 */
final class LockOut {

  private static final int COPIED_AT_ONCE = 500;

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
  LockedOut bySuccession() {
    isRefused(this::handOver);
    JsonObject body = JsonObject.of("predecessor", old.address().toString());
    if (isRefused(
        () ->
            await(
                next.encrypted()
                    .plain()
                    .requests()
                    .query("/network/successors", body, json -> json)))) {
      throw new Malformed(
          "the old key is out of the network, and did not name this one: ask an admin for a link that replaces it");
    }
    return moveIn();
  }

  /** The new key comes in by an admin's link. */
  LockedOut byLink(JoinLink link) {
    if (isRefused(() -> await(next.network().get()))) {
      await(next.links().join(link));
    }
    return moveIn();
  }

  /** Runs requests, and returns whether the node has said that their key is not in the network. */
  private static boolean isRefused(Runnable requests) {
    try {
      requests.run();
      return false;
    } catch (ApiException e) {
      if (!e.code().equals("not_invited")) {
        throw e;
      }
      return true;
    }
  }

  /** The shared settings are not read again: the latest changes may be the thief's. */
  private void handOver() {
    Network network = await(old.network().get());
    requireMayLeave(await(old.encrypted().readKeyChanges()));
    new Conversations(old.reader())
        .list(InboxFilter.ACCEPTED, Conversations.MAX_CHATS, null)
        .page()
        .conversations()
        .forEach(chat -> chats.put(chat.chat(), chat));
    // The new key can read none of the old messages, so the device fetches them now.
    each(
        chats.values(),
        chat ->
            old.reader()
                .catchUp(chat.recipient(), false, ChatReader.MAX_PAGE, () -> Position.START));
    each(await(new OwnGroups(leaving).all()), group -> leaveGroup(group.chat()));
    leaveRoster(network);
  }

  /** The node would refuse only the last step, and the user would be out of all groups. */
  private void requireMayLeave(KeyChanges changes) {
    if (changes.mustWait(old.address(), leaving.nowMs())) {
      throw new Malformed(
          "you got this key less than a day ago: wait, or ask an admin to replace it");
    } else if (changes.isOut(next.address()) || old.address().equals(next.address())) {
      throw new Malformed("the new key has been in this network before");
    }
  }

  private void leaveGroup(Hash chat) {
    GroupClient groups = leaving.groups();
    GroupState state = GroupState.of(await(groups.ops(chat)));
    if (state.group().isListed()) {
      // Its node removes the old key. A leave would tell the new one not to return.
      return;
    }
    boolean passesRole =
        state.membership(old.address()).isAdmin() && !state.membership(next.address()).isAdmin();
    Change add = Change.add(next.address(), Role.ADMIN);
    if (passesRole && GroupClient.isFull(state)) {
      // In one request: a full group has no room for both keys.
      List<Change> both = List.of(add, Change.remove(old.address(), Role.MEMBER));
      await(groups.sender().sendAll(chat, both).recover(stale -> groups.leave(chat)));
      return;
    } else if (passesRole) {
      await(groups.sender().send(chat, add));
    }
    await(groups.leave(chat));
  }

  private void leaveRoster(Network network) {
    OpSender sender = leaving.groups().sender();
    if (network.isAdmin()) {
      await(sender.send(network.id(), Change.add(next.address(), Role.ADMIN)));
    }
    Terms consent = Consent.terms(network.id(), old.address(), nextKey);
    await(sender.send(network.id(), Change.remove(old.address(), Role.MEMBER).withTerms(consent)));
  }

  private LockedOut moveIn() {
    copyStorage();
    await(next.encrypted().keys().restore());
    copyProfile();
    each(nextStorage.shared().read().contacts().keySet(), this::copyTimer);
    await(next.devices().sync());
    LockedOut left = report(await(new OwnGroups(next.encrypted().plain()).all()));
    nextStorage.release();
    return left;
  }

  private void copyStorage() {
    long nowMs = leaving.nowMs();
    // The peers know no timer in the new dialogs, so each is set again by a message.
    nextStorage
        .shared()
        .merge(
            oldStorage.shared().entries().stream().filter(entry -> !entry.isTimer()).toList(),
            nowMs);
    nextStorage.shared().addFormerKey(old.address(), nowMs);
    old.reader().eraseExpired();
    StoreView view = old.reader().view();
    for (StoredChat chat : oldStorage.chats().all()) {
      if (view.isAccepted(chat) && !chat.isRemoved) {
        chats.computeIfAbsent(chat.recipient.chat(old.address()), id -> view.row(chat));
      }
      copyMessages(chat.recipient);
    }
    List<DeviceMap.Accepted> dialogs =
        chats.values().stream()
            .filter(
                chat ->
                    chat.peer() != null
                        && (chat.last() != null || !chat.peer().equals(old.address())))
            .map(
                chat ->
                    new DeviceMap.Accepted(
                        new Recipient.Peer(present(chat.peer())), 0, chat.activityMs()))
            .toList();
    nextStorage.shared().addAccepted(dialogs, nowMs);
  }

  private Address present(Address user) {
    return user.equals(old.address()) ? next.address() : user;
  }

  /** The dialogs of the old key become those of the new one, as if that had written them. */
  private void copyMessages(Recipient chat) {
    History history = oldStorage.history();
    Iterator<StoredMessage> rows =
        history
            .scan(chat.chat(old.address()), History.Range.OLDEST_FIRST)
            .flatMap(message -> history.rowsOf(message).stream())
            .filter(
                row ->
                    row.posted().erased() == null
                        && !row.read().awaitsKey()
                        && (row.isShown() || row.isChange()))
            .filter(row -> !(row.posted().content() instanceof Content.Timer))
            .iterator();
    Recipient to =
        chat instanceof Recipient.Peer peer ? new Recipient.Peer(present(peer.address())) : chat;
    while (rows.hasNext()) {
      List<StoredMessage> some = new ArrayList<>();
      while (rows.hasNext() && some.size() < COPIED_AT_ONCE) {
        some.add(StoredMessage.of(inOwnDialog(rows.next().read()), leaving.nowMs()));
      }
      nextStorage
          .history()
          .add(some, ChatFacts.of(next.address(), to, null, user -> false), leaving.nowMs());
    }
  }

  private ReadMessage inOwnDialog(ReadMessage read) {
    Message it = read.message();
    if (it.kind() != ChatKind.DM) {
      return read;
    }
    Address author = present(it.author());
    Address peer = present(it.peer());
    Signed by = it.signed();
    Signed signed =
        new Signed(author, by.originTs(), by.origin(), by.version(), by.signature(), by.hlc());
    Message moved =
        Message.stored(
            it.key(),
            Ids.dmChat(author, peer),
            ChatKind.DM,
            peer,
            it.type(),
            it.textUtf8(),
            it.control(),
            it.directive(),
            signed);
    return new ReadMessage(moved, moved, read.protection());
  }

  private void copyProfile() {
    IdentityBlob profile =
        await(next.encrypted().plain().identity(old.address()))
            .flatMap(it -> IdentityBlob.parse(it.blob()))
            .orElse(IdentityBlob.EMPTY);
    profile.name().ifPresent(name -> await(next.encrypted().setName(name)));
    profile.picture().ifPresent(picture -> await(next.setPicture(picture)));
  }

  /** Otherwise new messages would stay, in a dialog where they used to disappear. */
  private void copyTimer(Address peer) {
    Recipient.Peer dialog = new Recipient.Peer(peer);
    if (!peer.equals(old.address())) {
      KeyChangeClient.keepTimer(
          next, dialog, ChatWriter.durationOf(old.reader().knownTimer(dialog)));
    }
  }

  private LockedOut report(List<Conversation> groups) {
    Map<Hash, String> waiting = new LinkedHashMap<>();
    chats.values().stream()
        .filter(chat -> chat.peer() == null)
        .forEach(chat -> waiting.put(chat.chat(), chat.title()));
    groups.forEach(group -> waiting.remove(group.chat()));
    await(next.network().listedGroups()).forEach(group -> waiting.remove(group.chat()));
    List<Hash> created = new ArrayList<>();
    each(groups, group -> accept(group, created));
    return new LockedOut(
        created, waiting, await(next.network().letInBy(old.address()).otherwise(List.of())));
  }

  /** Accepts a group that the old key had accepted, and notes if that key has created it. */
  private void accept(Conversation group, List<Hash> created) {
    List<MemberOp> ops = await(next.encrypted().groupOps(group.chat()));
    if (ops.stream()
        .anyMatch(op -> op.type() == OpType.CREATE && op.author().equals(old.address()))) {
      created.add(group.chat());
    }
    if (!group.accepted() && (chats.containsKey(group.chat()) || created.contains(group.chat()))) {
      long added =
          ops.stream()
              .filter(op -> op.target().equals(next.address()))
              .mapToLong(MemberOp::hlc)
              .max()
              .orElse(0);
      await(next.markRead(group.recipient(), added));
    }
  }

  /**
   * Runs a step for each chat. One chat that fails must not stop the lock-out, since a thief can
   * make such chats. An outage does stop it, so that no group is left behind for that.
   */
  private static <T> void each(Collection<T> chats, Consumer<T> step) {
    for (T chat : List.copyOf(chats)) {
      try {
        step.accept(chat);
      } catch (ApiException e) {
        if (!e.code().equals("group_busy")
            && (e.code().equals("not_invited") || Retries.isTemporary(e))) {
          throw e;
        }
      } catch (UntrustedAnswerException
          | Malformed
          | NoEncryptionException
          | MissingKeysException e) {
        // It concerns this chat alone.
      }
    }
  }
}
