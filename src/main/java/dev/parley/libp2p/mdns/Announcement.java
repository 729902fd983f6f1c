package dev.parley.libp2p.mdns;

import dev.parley.base.Malformed;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerId;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The addresses of one peer in an mDNS packet.
 *
 * @param ttlSeconds 0 if the peer is leaving
 */
record Announcement(PeerId peer, List<Multiaddr> addresses, long ttlSeconds) {

  static final int MAX_ADDRESSES = 16;

  /** A packet is usually about its sender; some programs announce a few peers on one machine. */
  static final int MAX_PEERS = 4;

  private static final String PREFIX = "dnsaddr=";

  Announcement {
    addresses = List.copyOf(addresses);
  }

  /**
   * Writes an announcement; libp2p reads its TXT record. Resolvers such as that of go-libp2p also
   * need the host and its IP addresses, and read only one TXT record.
   */
  static DnsPacket packet(
      String service, String peerName, PeerId peer, List<Multiaddr> addresses, long ttlSeconds) {
    String name = peerName + "." + service;
    String host = peerName + ".local";
    List<String> texts =
        addresses.stream()
            .map(address -> PREFIX + address.withPeer(peer))
            .filter(text -> text.length() <= DnsPacket.MAX_TEXT)
            .limit(MAX_ADDRESSES)
            .toList();
    List<DnsRecord> records = new ArrayList<>();
    records.add(DnsPacket.pointer(service, name, ttlSeconds));
    records.add(DnsPacket.service(name, host, addresses.get(0).port(), ttlSeconds));
    records.add(DnsPacket.texts(name, texts, ttlSeconds));
    addresses.stream()
        .map(address -> NetUtil.createInetAddressFromIpAddressString(address.host()))
        .filter(Objects::nonNull)
        .distinct()
        .limit(MAX_ADDRESSES)
        .forEach(ip -> records.add(DnsPacket.address(host, ip, ttlSeconds)));
    return new DnsPacket(true, List.of(), records);
  }

  /** Reads all announced peers with their trusted addresses. */
  static List<Announcement> in(DnsPacket packet, String service, Predicate<Multiaddr> believed) {
    Map<PeerId, Announcement> announced = new LinkedHashMap<>();
    for (DnsRecord entry : packet.records()) {
      if (DnsPacket.nameOf(entry).endsWith("." + service)) {
        for (String text : DnsPacket.textsOf(entry)) {
          add(announced, text, entry.timeToLive(), believed);
        }
      }
    }
    return List.copyOf(announced.values());
  }

  private static void add(
      Map<PeerId, Announcement> announced,
      String text,
      long ttlSeconds,
      Predicate<Multiaddr> believed) {
    Multiaddr address = address(text);
    PeerId peer = address == null ? null : address.peer();
    if (peer == null || announced.size() == MAX_PEERS && !announced.containsKey(peer)) {
      return;
    }
    Announcement before =
        announced.getOrDefault(peer, new Announcement(peer, List.of(), ttlSeconds));
    List<Multiaddr> addresses = new ArrayList<>(before.addresses);
    if (addresses.size() < MAX_ADDRESSES && believed.test(address)) {
      addresses.add(address.withoutPeer());
    }
    long ttl = Math.min(before.ttlSeconds, ttlSeconds);
    announced.put(peer, new Announcement(peer, addresses, ttl));
  }

  private static Multiaddr address(String text) {
    try {
      return text.startsWith(PREFIX) ? Multiaddr.parse(text.substring(PREFIX.length())) : null;
    } catch (Malformed unheardOf) {
      return null;
    }
  }
}
