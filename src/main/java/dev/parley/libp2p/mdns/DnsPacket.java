package dev.parley.libp2p.mdns;

import dev.parley.base.Malformed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DefaultDnsPtrRecord;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DnsPtrRecord;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRecordEncoder;
import io.netty.handler.codec.dns.DnsRecordType;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A multicast DNS packet (RFC 6762): questions, and the records that answer them. Netty reads and
 * writes single entries; this class bounds their number and length.
 */
record DnsPacket(boolean isResponse, List<DnsQuestion> questions, List<DnsRecord> records) {

  /** What fits into a datagram on any network that has multicast (RFC 6762, 17). */
  static final int MAX_LENGTH = 9_000;

  /** A packet with more is malformed. */
  static final int MAX_ENTRIES = 128;

  /** The length of a text is one byte. */
  static final int MAX_TEXT = 255;

  private static final int MAX_NAME = 256;
  private static final int HEADER = 12;
  private static final int RESPONSE = 0x8000;
  private static final int AUTHORITATIVE = 0x0400;
  private static final int OPCODE_AND_ERROR = 0x780f;

  /** In a question: answer to the asker only. In a record: forget older ones ("cache flush"). */
  private static final int TOP_BIT = 0x8000;

  static DnsQuestion question(String name, DnsRecordType type) {
    return new DefaultDnsQuestion(name, type);
  }

  static DnsRecord pointer(String name, String target, long ttlSeconds) {
    return new DefaultDnsPtrRecord(name, DnsRecord.CLASS_IN, ttlSeconds, target);
  }

  static DnsRecord texts(String name, List<String> texts, long ttlSeconds) {
    ByteBuf content = Unpooled.buffer();
    for (String text : texts) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      content.writeByte(bytes.length).writeBytes(bytes);
    }
    return new DefaultDnsRawRecord(name, DnsRecordType.TXT, ttlSeconds, content);
  }

  /** Names the host and the port of a service (RFC 2782). */
  static DnsRecord service(String name, String host, int port, long ttlSeconds) {
    ByteBuf content = Unpooled.buffer().writeShort(0).writeShort(0).writeShort(port);
    for (String label : host.split("\\.")) {
      content.writeByte(label.length()).writeCharSequence(label, StandardCharsets.US_ASCII);
    }
    content.writeByte(0);
    return new DefaultDnsRawRecord(name, DnsRecordType.SRV, ttlSeconds, content);
  }

  static DnsRecord address(String host, InetAddress ip, long ttlSeconds) {
    byte[] bytes = ip.getAddress();
    DnsRecordType type = bytes.length == 4 ? DnsRecordType.A : DnsRecordType.AAAA;
    return new DefaultDnsRawRecord(host, type, ttlSeconds, Unpooled.wrappedBuffer(bytes));
  }

  /** Whether an entry has a name and a type, in the class of the internet. */
  static boolean is(DnsRecord entry, String name, DnsRecordType type) {
    return isInternet(entry) && entry.type().equals(type) && nameOf(entry).equals(name);
  }

  static boolean isInternet(DnsRecord entry) {
    int known = entry.dnsClass() & ~TOP_BIT;
    return known == DnsRecord.CLASS_IN || known == DnsRecord.CLASS_ANY;
  }

  /** The name in lower case, without the dot at its end. */
  static String nameOf(DnsRecord entry) {
    String name = entry.name().toLowerCase(Locale.ROOT);
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }

  /** The texts of a TXT record; none of any other. */
  static List<String> textsOf(DnsRecord entry) {
    List<String> texts = new ArrayList<>();
    if (isInternet(entry)
        && entry.type().equals(DnsRecordType.TXT)
        && entry instanceof DnsRawRecord raw) {
      ByteBuf content = raw.content().duplicate();
      while (content.isReadable()) {
        int length = content.readUnsignedByte();
        if (length > content.readableBytes()) {
          throw new Malformed("a text in a DNS packet reaches beyond its record");
        }
        texts.add(content.readCharSequence(length, StandardCharsets.UTF_8).toString());
      }
    }
    return texts;
  }

  static DnsPacket decode(byte[] encoded) {
    if (encoded.length > MAX_LENGTH || encoded.length < HEADER) {
      throw new Malformed("a DNS packet has 12 to " + MAX_LENGTH + " bytes");
    }
    ByteBuf packet = Unpooled.wrappedBuffer(encoded);
    int flags = packet.skipBytes(2).readUnsignedShort();
    if ((flags & OPCODE_AND_ERROR) != 0) {
      throw new Malformed("a DNS packet is neither a question nor an answer");
    }
    int questionCount = packet.readUnsignedShort();
    int recordCount =
        packet.readUnsignedShort() + packet.readUnsignedShort() + packet.readUnsignedShort();
    if (questionCount + recordCount > MAX_ENTRIES) {
      throw new Malformed("a DNS packet has more than " + MAX_ENTRIES + " entries");
    }
    List<DnsQuestion> questions = new ArrayList<>();
    List<DnsRecord> records = new ArrayList<>();
    try {
      for (int i = 0; i < questionCount; i++) {
        questions.add(bounded(DnsRecordDecoder.DEFAULT.decodeQuestion(packet)));
      }
      for (int i = 0; i < recordCount; i++) {
        records.add(bounded(DnsRecordDecoder.DEFAULT.decodeRecord(packet)));
      }
    } catch (Malformed e) {
      throw e;
    } catch (Exception e) {
      throw new Malformed("a DNS packet has a broken entry: " + e.getMessage());
    }
    return new DnsPacket((flags & RESPONSE) != 0, questions, records);
  }

  /** Names are compressed: without this bound, a small packet could hold many long ones. */
  private static <R extends DnsRecord> R bounded(R entry) {
    if (entry == null) {
      throw new Malformed("a DNS packet is cut off");
    }
    if (entry.name().length() > MAX_NAME
        || entry instanceof DnsPtrRecord pointer && pointer.hostname().length() > MAX_NAME) {
      throw new Malformed("a name in a DNS packet is too long");
    }
    return entry;
  }

  byte[] encoded() {
    ByteBuf packet = Unpooled.buffer(512);
    packet.writeShort(0).writeShort(isResponse ? RESPONSE | AUTHORITATIVE : 0);
    packet.writeShort(questions.size()).writeShort(records.size()).writeInt(0);
    try {
      for (DnsQuestion question : questions) {
        DnsRecordEncoder.DEFAULT.encodeQuestion(question, packet);
      }
      for (DnsRecord entry : records) {
        DnsRecordEncoder.DEFAULT.encodeRecord(entry, packet);
      }
    } catch (Exception e) {
      throw new IllegalStateException("a DNS packet of our own cannot be written", e);
    }
    return ByteBufUtil.getBytes(packet);
  }
}
