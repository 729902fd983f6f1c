package dev.parley.client.chat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Term;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What blocking hides: the dialog with a blocked user, the name of that user, what that user writes
 * in groups, and the groups to which that user has added this one, until they are accepted. The
 * messages of a chat that the user has deleted are hidden too.
 */
record Blocking(Address self, Set<Address> users, SharedSettings settings) {

  /** Without the new keys of blocked users, which only the roster knows. */
  static Blocking of(Address self, SharedSettings settings) {
    return new Blocking(self, settings.blocked(), settings);
  }

  boolean hides(Address user) {
    return users.contains(user) && !user.equals(self);
  }

  boolean hidesDialog(Recipient chat) {
    return chat instanceof Recipient.Peer peer && hides(peer.address());
  }

  boolean hides(Recipient chat, Message message) {
    return hides(chat, message.author())
        || settings.isDeleted(chat, message.hlc(), message.author());
  }

  boolean hides(Recipient chat, Address author) {
    return hides(author) || hidesDialog(chat);
  }

  /**
   * A change of members stays visible, since it decides who can read, and so does a new timer or
   * history setting. A new title is only text.
   */
  boolean hides(MemberOp op) {
    return op.type() == OpType.SET_TITLE
        && !op.terms().has(Term.TIMER)
        && !op.terms().has(Term.HISTORY)
        && hides(op.author());
  }

  /**
   * What the rules need to know about a chat.
   *
   * @param groups returns the state of a group, or null
   */
  ChatFacts facts(Recipient chat, Function<Hash, GroupState> groups) {
    return chat instanceof Recipient.Peer peer
        ? ChatFacts.ofDialog(self, peer.address(), this::hides)
        : ChatFacts.ofGroup(self, groups.apply(chat.chat(self)), this::hides);
  }

  Map<Address, String> withoutHidden(Map<Address, String> names) {
    Map<Address, String> shown = new TreeMap<>(names);
    shown.keySet().removeIf(this::hides);
    return shown;
  }

  /** Whether a blocked user has added this one to a group. False if its ops cannot be read. */
  Future<Boolean> isInvitation(EncryptedClient client, Recipient chat) {
    if (users.isEmpty() || !(chat instanceof Recipient.Group group)) {
      return Future.succeededFuture(false);
    }
    return client
        .groupState(group.chat())
        .map(
            state ->
                state.membership(self).isMember()
                    && hidesInviter(state)
                    && !settings.isAccepted(chat, state.membership(self).since()))
        .otherwise(false);
  }

  /** Who has made a link can also sign with it, and so add somebody who has never opened it. */
  private boolean hidesInviter(GroupState state) {
    Address inviter = state.membership(self).inviter();
    return hides(inviter)
        || state.limited().values().stream()
            .anyMatch(link -> link.key().equals(inviter) && hides(link.maker()));
  }

  /** Removes the hidden conversations, and the previews of hidden messages. */
  Future<List<Conversation>> filter(EncryptedClient client, List<Conversation> lines) {
    List<Conversation> shown = new ArrayList<>();
    List<Future<Boolean>> invitations =
        lines.stream()
            .map(
                line ->
                    line.accepted()
                        ? Future.succeededFuture(false)
                        : isInvitation(client, line.recipient()))
            .toList();
    return Future.all(invitations)
        .map(
            done -> {
              for (int i = 0; i < lines.size(); i++) {
                if (!invitations.get(i).result() && !hidesDialog(lines.get(i).recipient())) {
                  shown.add(withoutHiddenPreview(lines.get(i)));
                }
              }
              return shown;
            });
  }

  private Conversation withoutHiddenPreview(Conversation line) {
    return line.last() != null && hides(line.last().author()) ? line.withLast(null) : line;
  }
}
