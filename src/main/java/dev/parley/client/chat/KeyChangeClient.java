package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.CONFLICT;
import static dev.parley.client.RefusedException.Reason.NOT_ALLOWED;
import static java.util.Objects.requireNonNull;

import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Procedures;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.groups.Change;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.http.Retries;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.NewKey;
import dev.parley.client.network.OwnGroups;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Lists and accepts the new keys of other people in a private network. Key changes are derived
/// from signed ops, so a node cannot forge one. Thread-safe.
public final class KeyChangeClient {
  private final ChatClientImpl chat;
  private final ParleyClientImpl client;
  private final Procedures procedures;

  KeyChangeClient(ChatClientImpl chat) {
    this.chat = chat;
    this.client = chat.encrypted().plain();
    this.procedures = client.procedures();
  }

  /// The other people of the network who have a new key; none at a local or open node.
  public Future<List<NewKey>> list() {
    return procedures.call(() ->
        await(chat.encrypted().keyChanges()).all().stream()
            .filter(one -> !one.key().equals(chat.address()))
            .toList());
  }

  /// Returns the key changes from [#list] that the user has not accepted yet.
  public Future<List<NewKey>> unaccepted() {
    return procedures.call(
        () -> await(list()).stream().filter(one -> !chat.reader().dialogs.contains(one)).toList());
  }

  /// Accepts a key change, so that the dialogs with the old and the new key appear as one
  /// conversation. Ask the user first, and show who has confirmed the change.
  ///
  /// @return fails with [RefusedException] if the change no longer matches the roster
  public Future<Void> accept(NewKey change) {
    return procedures.run(() -> {
      KeyChanges changes = requireCurrent(change);
      keepTimer(
          new Recipient.Peer(change.key()), await(chat.timer(new Recipient.Peer(change.old()))));
      chat.reader().dialogs.add(change, changes);
      await(chat.devices().syncIfDue());
    });
  }

  /// Copies the old dialog's timer to the continued dialog, unless that has its own.
  private void keepTimer(Recipient dialog, Duration timer) {
    if (!timer.isZero() && await(chat.timer(dialog)).isZero()) {
      await(chat.setTimer(dialog, timer));
    }
  }

  private KeyChanges requireCurrent(NewKey change) {
    KeyChanges changes = await(chat.encrypted().readKeyChanges());
    if (changes.newKey(change.old()).filter(now -> now.key().equals(change.key())).isEmpty()) {
      throw new RefusedException(CONFLICT, change.key() + " is not the new key of " + change.old());
    }
    return changes;
  }

  /// The groups and channels in which the user can [#replaceInGroup] a new key.
  public Future<List<Hash>> groupsToUpdate(NewKey change) {
    return procedures.call(() -> {
      KeyChanges changes = await(chat.encrypted().keyChanges());
      return await(new OwnGroups(client).all()).stream()
          .map(Conversation::chat)
          .filter(group -> canUpdate(group, change, changes))
          .toList();
    });
  }

  private boolean canUpdate(Hash group, NewKey change, KeyChanges changes) {
    try {
      return !plan(await(chat.encrypted().groupState(group)), change, changes).isEmpty();
    } catch (ApiException | UntrustedResponseException e) {
      if (Retries.isTemporary(e)) {
        throw e;
      }
      // Skips an unreadable group, since anybody can add the user to one.
      return false;
    }
  }

  /// The new keys that the user can [#replaceInGroup] in a group.
  public Future<List<NewKey>> offeredIn(Hash group) {
    return procedures.call(() ->
        await(list()).stream()
            .filter(one ->
                !plan(
                        await(chat.encrypted().groupState(group)),
                        one,
                        chat.encrypted().knownKeyChanges())
                    .isEmpty())
            .toList());
  }

  /// Replaces a member's old key with the new one, in a group where the user is an admin. Always
  /// ask the user first: a network admin can announce any key as somebody's successor, and could
  /// then read the group.
  ///
  /// @return fails with [RefusedException] if there is nothing that the user could change
  public Future<Void> replaceInGroup(Hash group, NewKey change) {
    return procedures.run(() -> {
      KeyChanges changes = requireCurrent(change);
      List<Change> plan = plan(GroupState.of(await(client.groups().ops(group))), change, changes);
      if (plan.isEmpty()) {
        throw new RefusedException(
            NOT_ALLOWED, "you cannot put the new key in the place of the old one in this group");
      }
      plan.forEach(step -> await(client.groups().sender().send(group, step)));
      await(client.groups().added(group, change.key()));
    });
  }

  /// Plans the ops that replace a key in a group; none if the user is not authorized, or if the
  /// group's node does it.
  private List<Change> plan(GroupState state, NewKey change, KeyChanges changes) {
    Grant power = state.membership(chat.address()).seniorGrant();
    if (power == null || state.requireGroup().isListed()) {
      return List.of();
    }
    Membership old = state.membership(change.old());
    List<Change> steps = new ArrayList<>();
    Stream.concat(Stream.of(change.old()), changes.followers(List.of(change.old())).stream())
        .filter(key -> changes.isOut(key) && mayRemove(power, state.membership(key)))
        .forEach(key -> steps.add(Change.remove(key, Role.MEMBER)));
    Role role = changes.roleToInherit(change.old(), old);
    // Never re-adds a new key that has left the group or was removed from it.
    if (role != null && state.membership(change.key()).grants().isEmpty()) {
      if (!GroupClientImpl.isFull(state)) {
        steps.addFirst(Change.add(change.key(), role));
      } else if (!steps.isEmpty()) {
        steps.add(Change.add(change.key(), role));
      }
    }
    // Checks whether the old key still needs a terminator: an admin who has left can sign
    // authorized ops until a more senior admin signs any op.
    boolean terminatesAuthority =
        old.grants().stream()
            .anyMatch(
                grant -> grant.hasAuthority() && power.seniority().isSeniorTo(grant.seniority()));
    return steps.isEmpty() && terminatesAuthority ? List.of(Change.configure(Terms.NONE)) : steps;
  }

  private static boolean mayRemove(Grant power, Membership target) {
    return target.isMember()
        && (!target.isAdmin()
            || power.seniority().isSeniorTo(requireNonNull(target.seniorGrant()).seniority()));
  }
}
