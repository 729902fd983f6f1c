package dev.parley.crypto;

import dev.parley.base.BaseUrl;
import dev.parley.base.MalformedException;
import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/// An invite link to a group or a network: `https://HOST/#join=CODE`. The code is a bearer secret,
/// from which the invitation's signing key is derived.
@Stable
public final class JoinLink {

  /// The destination of an invite link. It is encoded as the ordinal plus one.
  public enum Form {
    /// The network, and a dialog with the link's creator.
    PERSON,
    /// A group, and the network if the invitee is not a member yet.
    GROUP,
    /// The network only.
    NETWORK
  }

  private static final String MARK = "#join=";
  static final int SECRET_BYTES = 16;
  private static final int ID_BYTES = 16;

  private final URI node;
  private final byte[] code;

  JoinLink(URI node, byte[] code) {
    this.node = node;
    this.code = code;
  }

  /// Parses an invite link. Parameters after the code are ignored.
  ///
  /// @throws MalformedException if the link is invalid; the message does not quote the secret code
  public static JoinLink parse(String link) {
    int mark = link.indexOf(MARK);
    if (mark < 0) {
      throw new MalformedException("link", "must look like https://HOST/" + MARK + "CODE");
    }
    String fragment = link.substring(mark + MARK.length()).strip();
    if (fragment.startsWith("&group=")) {
      throw new MalformedException(
          "link", "only names a listed group: members join that by its title or id");
    }
    int end = fragment.indexOf('&');
    return new JoinLink(
        node(link.substring(0, mark).strip()),
        code(end < 0 ? fragment : fragment.substring(0, end)));
  }

  private static URI node(String text) {
    try {
      URI node = new URI(text);
      if (node.getHost() != null
          && ("https".equals(node.getScheme()) || "http".equals(node.getScheme()))) {
        return node;
      }
    } catch (URISyntaxException notAUrl) {
      // The invalid URL is reported below.
    }
    throw new MalformedException("link", "must begin with https:// or http:// and a host");
  }

  private static byte[] code(String text) {
    try {
      byte[] code = Base64.getUrlDecoder().decode(text);
      boolean hasForm = code.length > 0 && code[0] >= 1 && code[0] <= Form.values().length;
      if (hasForm && code.length == 1 + SECRET_BYTES + leadBytes(Form.values()[code[0] - 1])) {
        return code;
      }
    } catch (IllegalArgumentException notBase64) {
      // The invalid code is reported below.
    }
    throw new MalformedException("link", "is incomplete or damaged: copy all of it");
  }

  /// Returns the address of the node that the link names. The link works at the network's other
  /// nodes too.
  public URI node() {
    return node;
  }

  byte[] code() {
    return code;
  }

  public Form form() {
    return Form.values()[code[0] - 1];
  }

  /// Returns the destination: the creator's address, or the first 16 bytes of the group or network
  /// id.
  public Bytes lead() {
    return Bytes.of(Arrays.copyOfRange(code, 1 + SECRET_BYTES, code.length));
  }

  /// Returns whether the link leads to this group or network.
  public boolean leadsTo(Hash chat) {
    return form() != Form.PERSON && Arrays.equals(lead().view(), lead(form(), chat));
  }

  /// Returns the invitation's key.
  public SigningKey key() {
    return SigningKey.of(hash("parley/link/1", code));
  }

  /// Returns the whole link, with its secret.
  public String url() {
    String text = Base64.getUrlEncoder().withoutPadding().encodeToString(code);
    return BaseUrl.resolve(node, "/") + MARK + text;
  }

  /// Omits the secret code, to keep it out of logs.
  @Override
  public String toString() {
    return "JoinLink[" + node + "]";
  }

  private static int leadBytes(Form form) {
    return form == Form.PERSON ? Address.LENGTH : ID_BYTES;
  }

  static byte[] lead(Form form, Bytes to) {
    return Arrays.copyOf(to.view(), leadBytes(form));
  }

  static byte[] hash(String domain, byte[] input) {
    byte[] prefix = (domain + '\0').getBytes(StandardCharsets.US_ASCII);
    return Blake3.hash(
        ByteBuffer.allocate(prefix.length + input.length).put(prefix).put(input).array());
  }
}
