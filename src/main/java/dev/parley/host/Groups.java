package dev.parley.host;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.GROUP_FULL;

import dev.parley.client.ApiException;
import dev.parley.client.GroupClient;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.groups.Change;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.http.Results.MessagePageImpl;
import dev.parley.client.sync.ReplicaApi;
import dev.parley.node.bus.RosterStatus;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reconciles the application's groups and channels with its own tables.
///
/// A group has only one possible create op, since a second one would fork it for good. So instances
/// need no coordination, and ops from before a restore merge with those from after it.
final class Groups {

  /// Another instance or a moderator may change a group while it is being reconciled.
  private static final int ATTEMPTS = 5;

  private final ChatClientImpl application;
  private final RequestSigner signer;
  private final KeyDerivation keys;
  private final Roster roster;

  /// @param signer signs as the application
  Groups(ChatClientImpl application, RequestSigner signer, KeyDerivation keys, Roster roster) {
    this.application = application;
    this.signer = signer;
    this.keys = keys;
    this.roster = roster;
  }

  Hash idOf(ChatKind kind, String key) {
    return Ids.groupChat(application.address(), kind, keys.groupNonce(key));
  }

  /// Applies all that it can before it fails for an unknown id, so that no removal is delayed.
  /// Blocks.
  Hash upsert(ChatKind kind, String key, String title, Map<String, Role> members) {
    List<String> ids = List.copyOf(members.keySet());
    List<Address> users = ids.stream().map(id -> keys.user(id).address()).toList();
    List<RosterStatus> statuses = roster.awaitStatusesOf(users);
    Map<Address, Role> wanted = new LinkedHashMap<>();
    List<String> unknown = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      if (statuses.get(i).isPerson()) {
        wanted.put(users.get(i), members.get(ids.get(i)));
      } else if (statuses.get(i) == RosterStatus.STRANGER) {
        unknown.add(ids.get(i));
      }
    }
    Hash group = idOf(kind, key);
    if (!roster.awaitCreated(application.address(), group)) {
      // Only a re-upload may have a time in the past.
      new ReplicaApi(application.encrypted().plain())
          .reupload(createOp(signer, kind, keys.groupNonce(key)));
    }
    reconcileWithRetries(group, title, wanted);
    if (!unknown.isEmpty()) {
      throw Accounts.unknown(unknown);
    }
    return group;
  }

  /// Returns the create op of a group. Its id covers its time, title and terms, so they are fixed.
  static MemberOp createOp(RequestSigner signer, ChatKind kind, Bytes nonce) {
    Terms history = Terms.NONE.with(Term.HISTORY, 1);
    Terms terms = kind == ChatKind.CHANNEL ? history.with(Term.RESPONSES) : history;
    Address creator = signer.address();
    Hash chat = Ids.groupChat(creator, kind, nonce);
    // The HLC timestamp 0 would mean that the op has none.
    return signer.record(
        0,
        signed ->
            MemberOp.of(
                chat,
                creator,
                OpType.CREATE,
                Role.ADMIN,
                kind,
                nonce,
                "",
                List.of(),
                terms,
                signed.withHlc(1)));
  }

  private void reconcileWithRetries(Hash group, String title, Map<Address, Role> wanted) {
    for (int attempt = 1; ; attempt++) {
      try {
        reconcile(group, title, wanted);
        return;
      } catch (ApiException e) {
        // The second code means that another instance has just removed the same member.
        boolean isConflict = e.code().equals("stale_prev") || e.code().equals("not_found");
        if (!isConflict || attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /// Removes before it adds, which makes room in a full group.
  private void reconcile(Hash group, String title, Map<Address, Role> wanted) {
    GroupState state = await(application.encrypted().readGroup(group));
    revoke(group, state, wanted);
    if (wanted.size() >= GroupClient.MAX_MEMBERS) {
      throw new RefusedException(
          GROUP_FULL, "a group can have at most " + (GroupClient.MAX_MEMBERS - 1) + " users");
    }
    List<Change> changes = new ArrayList<>();
    if (!state.requireGroup().title().equals(title)) {
      MemberOp titled = state.titleOp(application.encrypted().knownGroupOps(group)).orElseThrow();
      changes.add(Change.sameTitle(titled).withTitle(title));
    }
    List<Address> newcomers = new ArrayList<>();
    wanted.forEach((user, role) -> {
      Membership current = state.membership(user);
      if (!current.isMember()) {
        newcomers.add(user);
      }
      if (!current.isMember() || role == Role.ADMIN && !current.isAdmin()) {
        changes.add(Change.add(user, role));
      }
    });
    if (!changes.isEmpty()) {
      try {
        await(application.groups().chains().append(group, changes));
      } finally {
        // A long chain takes several requests, and a retry skips those whom the first have added.
        shareHistory(group, newcomers);
      }
    }
  }

  /// Makes the removals and the demotions, which cannot be part of a chain.
  private void revoke(Hash group, GroupState state, Map<Address, Role> wanted) {
    GroupClientImpl groups = application.groups();
    state
        .users()
        .forEach((user, current) -> {
          if (!current.isMember() || user.equals(application.address())) {
            return;
          }
          if (!wanted.containsKey(user)) {
            await(groups.remove(group, user));
          } else if (current.isAdmin() && wanted.get(user) == Role.MEMBER) {
            await(groups.add(group, user, Role.MEMBER));
          }
        });
  }

  private void shareHistory(Hash group, List<Address> newcomers) {
    if (!newcomers.isEmpty() && hasMessages(group)) {
      newcomers.forEach(user -> await(application.groups().added(group, user)));
    }
  }

  private boolean hasMessages(Hash group) {
    Recipient chat = new Recipient.Group(group);
    MessagePageImpl newest =
        await(application.encrypted().plain().recordPage(chat, MessageFilter.latest(1)));
    return !newest.records().isEmpty() || newest.next() != null;
  }
}
