package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NOT_A_MEMBER;

import dev.parley.base.BoundedMap;
import dev.parley.client.ApiException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.content.SendConditions;
import dev.parley.client.network.KeyChanges;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.records.Identity;
import io.vertx.core.json.JsonArray;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Computes and caches the [Audience] of chats. Sends use optimistic concurrency control: if the
/// node reports that the cached audience is stale, it is refreshed and the send is retried.
/// Thread-safe.
final class Audiences {

  private static final int CACHED = 256;
  private static final int REFUSALS_WITHOUT_DELAY = 5;
  private static final int MAX_REFUSALS = 10;
  private static final long RETRY_DELAY_MS = 1_000;

  private final ParleyClientImpl client;
  private final Device device;
  private final OwnKeys keys;
  private final Contacts contacts;
  private final VerifiedGroups groups;
  private final VerifiedRoster roster;
  private final Map<Hash, Computed> computed =
      Collections.synchronizedMap(new BoundedMap<>(CACHED));

  /// A chat to write to.
  ///
  /// @param conditions make the node refuse a message if the audience is out of date
  record Destination(Recipient to, Audience audience, SendConditions conditions) {

    /// Adds the precondition that the node has the grant of the message's key.
    SendConditions needing(@Nullable Hash grant) {
      return new SendConditions(
          conditions.opsCursor(), conditions.rosterCursor(), conditions.identities(), grant);
    }
  }

  private record Computed(VerifiedGroup group, Roster roster, Audience audience) {}

  Audiences(
      ParleyClientImpl client,
      Device device,
      OwnKeys keys,
      Contacts contacts,
      VerifiedGroups groups,
      VerifiedRoster roster) {
    this.client = client;
    this.device = device;
    this.keys = keys;
    this.contacts = contacts;
    this.groups = groups;
    this.roster = roster;
  }

  /// Returns the audience, cached for up to a minute. Fetches the peer's public key if it is
  /// unknown.
  Audience forReading(Recipient chat) {
    if (!(chat instanceof Recipient.Peer peer)) {
      return groupForReading(chat.chat(client.address()));
    }
    Audience known = ofDialog(peer.address(), roster.view());
    if (known.state() != null || isKeyless(peer.address())) {
      return known;
    }
    try {
      refreshDialog(peer.address());
      return ofDialog(peer.address(), roster.view());
    } catch (RuntimeException _) {
      // Falls back to the cached audience, since reading does not need the peer's key.
      return known;
    }
  }

  /// Returns a group's audience. A member unknown to the roster may just have joined, so the roster
  /// is then read again after each change of the group.
  private Audience groupForReading(Hash chat) {
    VerifiedGroup group = groups.find(chat);
    Computed before = computed.get(chat);
    Audience audience = ofGroup(chat, group, roster.view());
    if (!audience.hasStrangers()) {
      return audience;
    } else if (before == null || before.group != group) {
      roster.forget();
    }
    roster.find();
    return ofGroup(chat, group, roster.view());
  }

  private boolean isKeyless(Address peer) {
    Contact contact = device.state().contact(peer);
    return peer.equals(client.address())
        || !contact.hasKey() && contact.hasFreshName(client.nowMs());
  }

  /// Runs an attempt to write, and runs it again with the new audience whenever the node refuses it
  /// with `moved_on`. While nothing has changed, it makes no request of its own.
  <T> T write(Recipient to, Function<Destination, T> attempt) {
    for (int refusals = 0; ; refusals++) {
      try {
        return attempt.apply(destination(to));
      } catch (RuntimeException e) {
        if (changed(e).isEmpty() || refusals == MAX_REFUSALS) {
          throw e;
        }
        await(client.requests().pause(refusals < REFUSALS_WITHOUT_DELAY ? 0 : RETRY_DELAY_MS));
        catchUp(to, changed(e));
      }
    }
  }

  /// Returns the failed preconditions of a `moved_on` error; empty for any other failure.
  static List<Object> changed(Throwable failure) {
    Throwable last = failure instanceof UnconfirmedException ? failure.getCause() : failure;
    return last instanceof ApiException refusal
            && refusal.code().equals("moved_on")
            && refusal.problem().getValue("changed") instanceof JsonArray names
        ? names.stream().toList()
        : List.of();
  }

  private void catchUp(Recipient to, List<Object> changed) {
    if (changed.contains("ops")) {
      groups.forget(to.chat(client.address()));
    }
    if (changed.contains("roster")) {
      roster.forget();
    }
    if (changed.contains("identities")) {
      await(keys.check());
      if (to instanceof Recipient.Peer peer) {
        refreshDialog(peer.address());
      }
    }
  }

  /// Returns the audience and preconditions for a send. Fails if this device is missing the user's
  /// secret, or if the user or a dialog's peer is not a reader.
  Destination destination(Recipient to) {
    KeyStatus status = await(keys.status());
    if (device.state().currentSecret().isEmpty()) {
      throw status.toException();
    }
    Roster network = roster.forWriting();
    return to instanceof Recipient.Peer peer ? dialog(peer, network) : group(to, network);
  }

  private Destination group(Recipient to, Roster known) {
    Hash chat = to.chat(client.address());
    VerifiedGroup group = groups.forWriting(chat);
    Roster network = known;
    if (ofGroup(chat, group, known).hasStrangers()) {
      // Reloads the roster, since the preconditions detect a missed removal from it, but not a
      // missed join.
      roster.forget();
      network = roster.forWriting();
    }
    Audience audience = ofGroup(chat, group, network);
    if (!audience.readers().contains(client.address())) {
      throw new RefusedException(NOT_A_MEMBER, "you are no longer in this group");
    }
    Map<Address, Identity.Version> own = versions(List.of(client.address()));
    return new Destination(
        to, audience, new SendConditions(group.history().cursor(), network.cursor(), own, null));
  }

  private Destination dialog(Recipient.Peer to, Roster network) {
    requireNotOut(to.address(), network.changes());
    Destination found = knownDialog(to, network);
    if (found.audience.state() == null) {
      refreshDialog(to.address());
      found = knownDialog(to, network);
    }
    if (found.audience.state() == null) {
      throw new NoEncryptionException(to.address());
    }
    return found;
  }

  /// Builds a dialog's destination from the cache. The identity versions are read before the keys,
  /// so that a concurrent identity update fails the precondition.
  private Destination knownDialog(Recipient.Peer to, Roster network) {
    SendConditions conditions =
        new SendConditions(
            null, network.cursor(), versions(List.of(client.address(), to.address())), null);
    return new Destination(to, ofDialog(to.address(), network), conditions);
  }

  void requireNotOut(Address peer, KeyChanges changes) {
    if (changes.isOut(peer) && !peer.equals(client.address())) {
      String advice =
          changes.newKey(peer).map(it -> ", and has the new key " + it.key()).orElse("");
      throw new RefusedException(NOT_A_MEMBER, peer + " is no longer in the network" + advice);
    }
  }

  private Map<Address, Identity.Version> versions(List<Address> users) {
    DeviceState state = device.state();
    Map<Address, Identity.Version> versions = new TreeMap<>();
    users.forEach(user ->
        versions.put(
            user, (user.equals(client.address()) ? state.own() : state.contact(user)).version()));
    return versions;
  }

  private void refreshDialog(Address peer) {
    contacts.refreshReaders(Ids.dmChat(client.address(), peer), List.of(peer, client.address()));
  }

  private Audience ofDialog(Address peer, Roster network) {
    Address self = client.address();
    return Audience.ofDialog(
        self, peer, contacts.knownKeys(Ids.dmChat(self, peer), List.of(self, peer)), network);
  }

  private Audience ofGroup(Hash chat, VerifiedGroup group, Roster network) {
    Computed known = computed.get(chat);
    if (known == null || known.group != group || known.roster != network) {
      known =
          new Computed(
              group,
              network,
              groups.applying(
                  chat,
                  () -> Audience.ofGroup(chat, group.history().ops(), group.state(), network)));
      groups.readers().noteReaders(chat, group.state(), known.audience.readers());
      computed.put(chat, known);
    }
    return known.audience;
  }
}
