package dev.parley.compat.demos.server.l2ps;

import static java.util.Objects.requireNonNull;

import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.server.DeliveryOrder;
import dev.parley.compat.demos.server.QueueDelivery;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions.Network;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The connected members of a network.
final class Room {

  private final Vertx vertx;
  private final Network network;
  private final MailClient mail;
  private final L2psReplies answers;
  private final Map<String, Member> members = new LinkedHashMap<>();

  final DeliveryOrder order = new DeliveryOrder();

  Room(Vertx vertx, Network network, MailClient mail, L2psReplies answers) {
    this.vertx = vertx;
    this.network = network;
    this.mail = mail;
    this.answers = answers;
  }

  Network network() {
    return network;
  }

  /// The namespace of this network's addresses in the mail store.
  String realm() {
    return "l2ps:" + network.uid();
  }

  @Nullable Member member(@Nullable String address) {
    return members.get(address);
  }

  /// The addresses of all connected members, in the order of their arrival.
  Collection<String> addresses() {
    return Collections.unmodifiableSet(members.keySet());
  }

  /// Adds a connection; true if its address is new.
  boolean join(L2psSession session, String address) {
    boolean isNew = !members.containsKey(address);
    Member member = members.computeIfAbsent(address, this::newMember);
    member.sessions().add(session);
    session.setRegistration(member, this);
    return isNew;
  }

  private Member newMember(String address) {
    Member member = new Member(address, answers);
    member.setDelivery(new QueueDelivery(vertx, mail, order, realm(), address, member));
    return member;
  }

  void leave(L2psSession session) {
    Member member = session.member();
    session.setRegistration(null, null);
    requireNonNull(member).sessions().remove(session);
    if (member.sessions().isEmpty()) {
      members.remove(member.address());
      sendToOthers(member.address(), answers.left(member.address()));
    }
  }

  void sendToOthers(String address, byte[] frame) {
    for (Member member : members.values()) {
      if (!member.address().equals(address)) {
        member.push(frame);
      }
    }
  }
}
