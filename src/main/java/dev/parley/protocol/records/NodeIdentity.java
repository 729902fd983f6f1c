package dev.parley.protocol.records;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A private node's self-description, stored in the blob of its [Identity] as a sequence of `u8
/// type, u8 length, value`. The node's peer id is the origin of that record.
///
/// @param name may be empty
/// @param url the node's URL for clients
/// @param addresses its TCP multiaddresses without a peer id, in order of preference
public record NodeIdentity(String name, @Nullable String url, List<String> addresses) {

  private static final int MAX_NAME_BYTES = 32;
  private static final int ITEM_HEAD = 2;
  private static final int PORT_BYTES = 2;

  private static final int NAME = 1;
  private static final int HTTPS = 2;
  private static final int HTTP = 3;
  private static final int FIRST_ADDRESS = 4;

  /// The protocols of the address items, in the order of their types.
  private static final List<String> PROTOCOLS = List.of("ip4", "ip6", "dns", "dns4", "dns6");

  private static final Pattern URL =
      Pattern.compile("(https?)://(([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?(/[\\w.~%/-]*)?)");
  private static final Pattern ADDRESS =
      Pattern.compile("/(ip4|ip6|dns|dns4|dns6)/([\\w.:-]+)/tcp/(\\d{1,5})");
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}]");

  public NodeIdentity {
    addresses = List.copyOf(addresses);
  }

  /// Encodes the identity blob. Space is limited, so items are added by priority: the first
  /// address, the URL, the name truncated to 32 bytes, and the other addresses. An item that does
  /// not fit or cannot be encoded is omitted.
  public Bytes encode() {
    List<String> tcp = addresses.stream().filter(ADDRESS.asMatchPredicate()).toList();
    List<String> kept = new ArrayList<>(tcp.subList(0, Math.min(1, tcp.size())));
    kept.removeIf(first -> !fits("", null, List.of(first)));
    String keptUrl = url != null && URL.matcher(url).matches() && fits("", url, kept) ? url : null;
    String keptName = printable(name);
    while (utf8(keptName).length > MAX_NAME_BYTES || !fits(keptName, keptUrl, kept)) {
      keptName = keptName.substring(0, keptName.offsetByCodePoints(keptName.length(), -1));
    }
    for (String address : tcp) {
      if (!kept.contains(address) && kept.add(address) && !fits(keptName, keptUrl, kept)) {
        kept.remove(address);
      }
    }
    return Bytes.of(write(keptName, keptUrl, kept));
  }

  private static boolean fits(String name, @Nullable String url, List<String> addresses) {
    return write(name, url, addresses).length <= Limits.SMALL_BLOB_BYTES;
  }

  private static byte[] write(String name, @Nullable String url, List<String> addresses) {
    ByteArrayOutputStream blob = new ByteArrayOutputStream();
    if (!name.isEmpty()) {
      item(blob, NAME, utf8(name));
    }
    if (url != null) {
      item(blob, url.startsWith("https") ? HTTPS : HTTP, utf8(group(URL, url, 2)));
    }
    for (String address : addresses) {
      String host = group(ADDRESS, address, 2);
      int port = Integer.parseInt(group(ADDRESS, address, 3));
      ByteArrayOutputStream value = new ByteArrayOutputStream();
      value.write(port >> 8);
      value.write(port);
      value.writeBytes(utf8(host.equals(hostOf(url)) ? "" : host));
      item(
          blob, FIRST_ADDRESS + PROTOCOLS.indexOf(group(ADDRESS, address, 1)), value.toByteArray());
    }
    return blob.toByteArray();
  }

  private static void item(ByteArrayOutputStream blob, int type, byte[] value) {
    blob.write(type);
    blob.write(value.length);
    blob.writeBytes(value);
  }

  /// Reads any blob, and skips the items that are unknown or malformed. It reads no more than a
  /// node writes, so that a large blob cannot name hundreds of addresses to dial.
  public static NodeIdentity decode(Bytes blob) {
    byte[] bytes = Arrays.copyOf(blob.view(), Math.min(blob.length(), Limits.SMALL_BLOB_BYTES));
    String name = "";
    String url = null;
    List<String> addresses = new ArrayList<>();
    int at = 0;
    while (at + ITEM_HEAD <= bytes.length) {
      int type = bytes[at];
      int start = at + ITEM_HEAD;
      at = start + (bytes[at + 1] & 0xff);
      if (at > bytes.length) {
        break;
      }
      int protocol = type - FIRST_ADDRESS;
      if (type == NAME) {
        name = printable(text(bytes, start, at));
      } else if (type == HTTPS || type == HTTP) {
        String read = (type == HTTPS ? "https://" : "http://") + text(bytes, start, at);
        url = URL.matcher(read).matches() ? read : null;
      } else if (protocol >= 0 && protocol < PROTOCOLS.size() && at - start >= PORT_BYTES) {
        int port = (bytes[start] & 0xff) << 8 | bytes[start + 1] & 0xff;
        String host = at - start == PORT_BYTES ? hostOf(url) : text(bytes, start + PORT_BYTES, at);
        addresses.add("/" + PROTOCOLS.get(protocol) + "/" + host + "/tcp/" + port);
      }
    }
    addresses.removeIf(ADDRESS.asMatchPredicate().negate());
    return new NodeIdentity(name, url, addresses);
  }

  private static String hostOf(@Nullable String url) {
    return url == null ? "" : group(URL, url, 3);
  }

  private static String group(Pattern pattern, String matching, int group) {
    Matcher matcher = pattern.matcher(matching);
    return matcher.matches() ? matcher.group(group) : "";
  }

  private static String printable(String text) {
    return UNPRINTABLE.matcher(text).replaceAll("");
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String text(byte[] bytes, int start, int end) {
    return new String(bytes, start, end - start, StandardCharsets.UTF_8);
  }
}
