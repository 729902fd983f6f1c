package dev.parley.libp2p.address;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.wire.Varint;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A multiaddress, such as `/ip4/127.0.0.1/tcp/4001/p2p/16Uiu2…`. All common protocols are parsed
/// and printed; TCP and WebSocket are dialled.
public final class Multiaddr {

  /// The maximum encoded length, enough for a 255-character DNS name and a few protocols.
  public static final int MAX_LENGTH = 512;

  private static final int MAX_PARTS = 16;

  /// The cached components of a short address. A long one is decoded at each use to save memory,
  /// since peers can make a host store thousands.
  private final @Nullable List<Part> shortParts;

  /// The canonical binary encoding, which defines equality.
  private final byte[] encoded;

  /// A multiaddress component: a protocol and its value, which may be empty.
  public record Part(AddressProtocol protocol, String value) {

    @Override
    public String toString() {
      return value.isEmpty() ? "/" + protocol.label() : "/" + protocol.label() + "/" + value;
    }
  }

  private Multiaddr(List<Part> parts) {
    if (parts.isEmpty() || parts.size() > MAX_PARTS) {
      throw new MalformedException("an address names 1 to " + MAX_PARTS + " protocols");
    }
    this.encoded = encode(parts);
    this.shortParts = parts.size() <= 3 && encoded.length <= 100 ? List.copyOf(parts) : null;
    if (encoded.length > MAX_LENGTH) {
      throw new MalformedException("an address has at most " + MAX_LENGTH + " bytes");
    }
  }

  public static Multiaddr parse(String text) {
    if (text.length() > 3 * MAX_LENGTH || !text.startsWith("/")) {
      throw new MalformedException("an address looks like /ip4/127.0.0.1/tcp/4001");
    }
    String[] words = text.substring(1).split("/", 2 * MAX_PARTS + 2);
    int end =
        words.length > 1 && words[words.length - 1].isEmpty() ? words.length - 1 : words.length;
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < end; i++) {
      AddressProtocol protocol = AddressProtocol.named(words[i]);
      if (protocol.takesValue() && ++i == end) {
        throw new MalformedException("/" + protocol.label() + " needs a value behind it");
      }
      String value = protocol.takesValue() ? protocol.read(protocol.write(words[i])) : "";
      parts.add(new Part(protocol, value));
    }
    return new Multiaddr(parts);
  }

  /// Parses a multiaddress from text, or converts a URL as [#ofUrl] does.
  public static Multiaddr parseOrUrl(String text) {
    if (text.startsWith("/")) {
      return parse(text);
    }
    try {
      return ofUrl(new URI(text));
    } catch (URISyntaxException _) {
      throw new MalformedException("a node's URL looks like https://chat.example.org");
    }
  }

  public static Multiaddr decode(byte[] encoded) {
    if (encoded.length > MAX_LENGTH) {
      throw new MalformedException("an address has at most " + MAX_LENGTH + " bytes");
    }
    return new Multiaddr(decodeParts(encoded));
  }

  private static List<Part> decodeParts(byte[] encoded) {
    ByteBuf source = Unpooled.wrappedBuffer(encoded);
    List<Part> parts = new ArrayList<>();
    while (source.isReadable() && parts.size() <= MAX_PARTS) {
      AddressProtocol protocol = AddressProtocol.coded(number(source));
      int length = protocol.fixedLength() >= 0 ? protocol.fixedLength() : (int) number(source);
      if (length < 0 || length > source.readableBytes()) {
        throw new MalformedException("/" + protocol.label() + " reaches beyond the address");
      }
      byte[] value = new byte[length];
      source.readBytes(value);
      parts.add(new Part(protocol, protocol.takesValue() ? protocol.read(value) : ""));
    }
    return parts;
  }

  private static long number(ByteBuf source) {
    long number = Varint.tryRead(source, 4);
    if (number == Varint.INCOMPLETE) {
      throw new MalformedException("an address ends inside a number");
    }
    return number;
  }

  public static Multiaddr of(InetSocketAddress socket) {
    InetAddress ip = socket.getAddress();
    AddressProtocol family =
        ip.getAddress().length == 4 ? AddressProtocol.IP4 : AddressProtocol.IP6;
    return new Multiaddr(
        List.of(
            new Part(family, family.read(ip.getAddress())),
            new Part(AddressProtocol.TCP, Integer.toString(socket.getPort()))));
  }

  /// The TCP address of a host, written as in a URL: a name, an IPv4 address, or IPv6 in brackets.
  public static Multiaddr tcp(String host, int port) {
    String bare = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    String family =
        NetUtil.isValidIpV4Address(bare) ? "ip4" : NetUtil.isValidIpV6Address(bare) ? "ip6" : "dns";
    return parse("/" + family + "/" + bare + "/tcp/" + port);
  }

  /// The WebSocket address of a URL: `https://example.org` is `/dns/example.org/tcp/443/tls/ws`.
  ///
  /// @throws MalformedException if it is not a URL of HTTP or WebSocket
  public static Multiaddr ofUrl(URI url) {
    return WebSocketAddress.of(url).multiaddr();
  }

  public byte[] encoded() {
    return encoded.clone();
  }

  private static byte[] encode(List<Part> parts) {
    ByteBuf target = Unpooled.buffer();
    for (Part part : parts) {
      Varint.write(target, part.protocol().code());
      if (part.protocol().takesValue()) {
        byte[] value = part.protocol().write(part.value());
        if (part.protocol().fixedLength() < 0) {
          Varint.write(target, value.length);
        }
        target.writeBytes(value);
      }
    }
    return ByteBufUtil.getBytes(target);
  }

  public List<Part> parts() {
    return shortParts != null ? shortParts : List.copyOf(decodeParts(encoded));
  }

  /// Returns the value of the first component with this protocol.
  public @Nullable String value(AddressProtocol protocol) {
    for (Part part : parts()) {
      if (part.protocol() == protocol) {
        return part.value();
      }
    }
    return null;
  }

  /// Returns the peer id of a trailing `/p2p/…` component.
  public @Nullable PeerId peer() {
    List<Part> parts = parts();
    Part last = parts.getLast();
    return last.protocol() == AddressProtocol.P2P ? PeerId.parse(last.value()) : null;
  }

  /// Returns the address without a trailing `/p2p/…` component.
  public Multiaddr withoutPeer() {
    List<Part> parts = parts();
    boolean named = parts.size() > 1 && parts.getLast().protocol() == AddressProtocol.P2P;
    return named ? new Multiaddr(parts.subList(0, parts.size() - 1)) : this;
  }

  /// Returns the address with this peer id appended, replacing any existing one.
  public Multiaddr withPeer(PeerId peer) {
    List<Part> named = new ArrayList<>(withoutPeer().parts());
    named.add(new Part(AddressProtocol.P2P, peer.toString()));
    return new Multiaddr(named);
  }

  /// Whether the address is an IP address or DNS name with a TCP port, and at most a peer id.
  public boolean isTcp() {
    List<Part> bare = withoutPeer().parts();
    return bare.size() == 2
        && bare.get(0).protocol().isHost()
        && bare.get(1).protocol() == AddressProtocol.TCP;
  }

  /// Whether this is a WebSocket address, with optional TLS and peer id.
  public boolean isWebSocket() {
    return WebSocketAddress.of(this) != null;
  }

  /// Returns the IP address or DNS name of the first component.
  public @Nullable String host() {
    Part first = parts().getFirst();
    return first.protocol().isHost() ? first.value() : null;
  }

  /// The TCP port; -1 if there is none.
  public int port() {
    String port = value(AddressProtocol.TCP);
    return port == null ? -1 : Integer.parseInt(port);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Multiaddr address && Arrays.equals(encoded, address.encoded);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(encoded);
  }

  @Override
  public String toString() {
    return parts().stream().map(Part::toString).collect(Collectors.joining());
  }
}
