package dev.parley.libp2p.mdns;

import dev.parley.base.Backoff;
import dev.parley.base.Malformed;
import dev.parley.base.TokenBucket;
import dev.parley.base.TokenBuckets;
import dev.parley.libp2p.AddressProtocol;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerId;
import dev.parley.libp2p.peers.Reach;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Peer discovery by multicast DNS: queries the local network from time to time, and answers the
 * queries of others. Found peers are unproven until a connection succeeds.
 */
public final class Mdns {

  private static final Logger LOG = LoggerFactory.getLogger(Mdns.class);

  /** The query for all services (RFC 6763, section 9). */
  private static final String SERVICES = "_services._dns-sd._udp.local";

  /** Responses have a random delay and a minimum interval (RFC 6762, section 6). */
  private static final int MIN_DELAY_MILLIS = 20;

  private static final int MAX_DELAY_MILLIS = 120;
  private static final long MIN_PAUSE_MILLIS = 1_000;

  /** The first interval between queries; it doubles each time. */
  private static final long FIRST_QUERY_MILLIS = 1_000;

  /** The specification requires a random name of 32 to 63 letters. */
  private static final int NAME_LENGTH = 40;

  /** The burst size: a machine with several peers sends this many packets when all start. */
  private static final int PACKETS_AT_ONCE = 50;

  private static final int PACKETS_PER_SECOND = 5;

  /** The total rate limit is this multiple of the limit of one machine. */
  private static final int BUSY_MACHINES = 10;

  private static final int MAX_MACHINES = 512;

  private final Loop loop;
  private final Multicast lan;
  private final MdnsOptions options;
  private final PeerId self;
  private final Supplier<List<Multiaddr>> addresses;
  private final BiConsumer<PeerId, List<Multiaddr>> found;
  private final TokenBucket packets;
  private final TokenBuckets<InetAddress> packetsOfMachines =
      new TokenBuckets<>(PACKETS_PER_SECOND, PACKETS_AT_ONCE, MAX_MACHINES);
  private final FoundPeers peers = new FoundPeers();
  private final String name;
  private Loop.Timer query;
  private Loop.Timer answer;
  private long answeredAt;
  private boolean servicesAsked;
  private boolean closed;

  private Mdns(
      Loop loop,
      Multicast lan,
      MdnsOptions options,
      PeerId self,
      Supplier<List<Multiaddr>> addresses,
      BiConsumer<PeerId, List<Multiaddr>> found) {
    this.loop = loop;
    this.lan = lan;
    this.options = options;
    this.self = self;
    this.addresses = addresses;
    this.found = found;
    this.packets =
        new TokenBucket(
            BUSY_MACHINES * PACKETS_PER_SECOND, BUSY_MACHINES * PACKETS_AT_ONCE, loop.now());
    this.name = randomName(loop.random());
    this.answeredAt = loop.now() - MIN_PAUSE_MILLIS;
  }

  /**
   * Starts on the host's loop.
   *
   * @param found called with found peers, which are unproven; repeated about once a minute
   */
  public static Mdns start(
      Host host, Multicast lan, MdnsOptions options, BiConsumer<PeerId, List<Multiaddr>> found) {
    return start(host.loop(), lan, options, host.peerId(), host::addresses, found);
  }

  static Mdns start(
      Loop loop,
      Multicast lan,
      MdnsOptions options,
      PeerId self,
      Supplier<List<Multiaddr>> addresses,
      BiConsumer<PeerId, List<Multiaddr>> found) {
    Mdns mdns = new Mdns(loop, lan, options, self, addresses, found);
    lan.receiver(mdns::received);
    mdns.query = loop.schedule(mdns.randomDelay(), () -> mdns.ask(0));
    return mdns;
  }

  /** Announces that this peer is leaving, and stops. The network must be closed by its owner. */
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    query.cancel();
    if (answer != null) {
      answer.cancel();
    }
    lan.receiver((source, packet) -> {});
    announce(0);
  }

  private static String randomName(Random random) {
    StringBuilder name = new StringBuilder(NAME_LENGTH);
    for (int i = 0; i < NAME_LENGTH; i++) {
      name.append(Character.forDigit(random.nextInt(36), 36));
    }
    return name.toString();
  }

  private int randomDelay() {
    return MIN_DELAY_MILLIS + loop.random().nextInt(MAX_DELAY_MILLIS - MIN_DELAY_MILLIS);
  }

  private void ask(int asked) {
    DnsQuestion question = DnsPacket.question(options.service(), DnsRecordType.PTR);
    lan.send(new DnsPacket(false, List.of(question), List.of()).encoded());
    // Answers its own query too, so that passive listeners find this peer.
    answerSoon();
    long pause = new Backoff(FIRST_QUERY_MILLIS, options.queryMillis()).delay(asked);
    query = loop.schedule(pause, () -> ask(asked + 1));
  }

  private void answerSoon() {
    if (answer == null && !closed) {
      long pause = answeredAt + MIN_PAUSE_MILLIS - loop.now();
      answer = loop.schedule(Math.max(pause, 0) + randomDelay(), this::answer);
    }
  }

  private void answer() {
    answer = null;
    answeredAt = loop.now();
    announce(options.lifetimeSeconds());
    if (servicesAsked) {
      servicesAsked = false;
      nameService();
    }
  }

  private void announce(int ttlSeconds) {
    List<Multiaddr> reachable =
        addresses.get().stream().filter(address -> isLocal(address)).toList();
    if (!reachable.isEmpty()) {
      lan.send(Announcement.packet(options.service(), name, self, reachable, ttlSeconds).encoded());
    }
  }

  private boolean mayRead(InetAddress source) {
    long now = loop.now();
    return packetsOfMachines.tryTake(source, now) && packets.tryTake(now);
  }

  private void received(InetAddress source, byte[] packet) {
    if (closed || !lan.isOnLink(source) || !mayRead(source)) {
      return;
    }
    try {
      DnsPacket read = DnsPacket.decode(packet);
      if (read.isResponse()) {
        onPacket(read, source);
      } else {
        asked(read);
      }
    } catch (Malformed e) {
      LOG.debug("a malformed packet from {}: {}", source, e.getMessage());
    }
  }

  private void asked(DnsPacket packet) {
    for (DnsQuestion question : packet.questions()) {
      servicesAsked |= asksFor(question, SERVICES);
      if (servicesAsked || asksFor(question, options.service())) {
        answerSoon();
      }
    }
  }

  private static boolean asksFor(DnsQuestion question, String service) {
    return DnsPacket.is(question, service, DnsRecordType.PTR)
        || DnsPacket.is(question, service, DnsRecordType.ANY);
  }

  private void nameService() {
    DnsRecord pointer = DnsPacket.pointer(SERVICES, options.service(), options.lifetimeSeconds());
    lan.send(new DnsPacket(true, List.of(), List.of(pointer)).encoded());
  }

  private void onPacket(DnsPacket packet, InetAddress source) {
    for (Announcement announced : Announcement.in(packet, options.service(), this::isLocal)) {
      boolean news =
          !announced.peer().equals(self) && peers.shouldReport(announced, source, loop.now());
      if (news) {
        notifyFound(announced);
      }
    }
  }

  private void notifyFound(Announcement announced) {
    try {
      found.accept(announced.peer(), announced.addresses());
    } catch (RuntimeException e) {
      LOG.warn("the handler of found peers failed", e);
    }
  }

  /**
   * Whether an IP address is on the local network. Link-local IPv6 addresses are excluded, since
   * they need a zone that differs on every machine.
   */
  private boolean isLocal(Multiaddr address) {
    AddressProtocol kind = address.parts().get(0).protocol();
    if (Reach.of(address) == Reach.NOWHERE
        || kind != AddressProtocol.IP4 && kind != AddressProtocol.IP6) {
      return false;
    }
    InetAddress ip = NetUtil.createInetAddressFromIpAddressString(address.host());
    return ip != null && !ip.isLinkLocalAddress() && lan.isOnLink(ip);
  }
}
