package dev.parley.crypto;

import dev.parley.base.BaseUrl;
import dev.parley.base.Internal;
import dev.parley.base.Malformed;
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
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/**
 * A link that lets its holder into a group or a network: {@code https://HOST/#join=CODE}. The code
 * is a secret, since the invitation's key derives from it.
 */
@Stable
@NullMarked
public final class JoinLink {

  /** Where a link leads. Its number in the code is its ordinal plus one. */
  @Internal
  public enum Form {
    /** To the network, and to a dialog with the link's maker. */
    PERSON,
    /** To a group, and to the network if need be. */
    GROUP,
    /** To the network alone. */
    NETWORK
  }

  private static final String MARK = "#join=";
  private static final int SECRET_BYTES = 16;
  private static final int ID_BYTES = 16;

  private final URI node;
  private final byte[] code;

  private JoinLink(URI node, byte[] code) {
    this.node = node;
    this.code = code;
  }

  /**
   * A link that its maker can compute again from the same arguments, on any device.
   *
   * @param to the maker's address, the group's id or the network id
   * @param expires the value of the invitation's term
   */
  @Internal
  public static JoinLink derive(URI node, Form form, Bytes to, SigningKey maker, long expires) {
    byte[] lead = lead(form, to);
    ByteBuffer input = ByteBuffer.allocate(32 + 1 + lead.length + Long.BYTES);
    input.put(maker.privateKey()).put(number(form)).put(lead).putLong(expires);
    return of(node, form, hash("parley/link-secret/1", input.array()), lead);
  }

  /**
   * A link with approval. Everybody who can read the network's roster can compute it.
   *
   * @param expires the value of the invitation's term
   */
  @Internal
  public static JoinLink withApproval(URI node, Hash network, long expires) {
    ByteBuffer input =
        ByteBuffer.allocate(Hash.LENGTH + Long.BYTES).put(network.view()).putLong(expires);
    return of(
        node, Form.NETWORK, hash("parley/poster/1", input.array()), lead(Form.NETWORK, network));
  }

  /**
   * A link that nobody can compute again.
   *
   * @param to the maker's address, the group's id or the network id
   */
  @Internal
  public static JoinLink random(URI node, Form form, Bytes to, Random secure) {
    byte[] secret = new byte[SECRET_BYTES];
    secure.nextBytes(secret);
    return of(node, form, secret, lead(form, to));
  }

  private static JoinLink of(URI node, Form form, byte[] secret, byte[] lead) {
    ByteBuffer code = ByteBuffer.allocate(1 + SECRET_BYTES + lead.length);
    return new JoinLink(
        node, code.put(number(form)).put(secret, 0, SECRET_BYTES).put(lead).array());
  }

  /**
   * Reads a link.
   *
   * @throws Malformed if it is none; the message does not quote the code
   */
  public static JoinLink parse(String link) {
    int mark = link.indexOf(MARK);
    if (mark < 0) {
      throw new Malformed("link", "must look like https://HOST/" + MARK + "CODE");
    }
    return new JoinLink(
        node(link.substring(0, mark).strip()), code(link.substring(mark + MARK.length()).strip()));
  }

  private static URI node(String text) {
    try {
      URI node = new URI(text);
      if (node.getHost() != null
          && ("https".equals(node.getScheme()) || "http".equals(node.getScheme()))) {
        return node;
      }
    } catch (URISyntaxException notAUrl) {
      // Refused below.
    }
    throw new Malformed("link", "must begin with https:// or http:// and a host");
  }

  private static byte[] code(String text) {
    try {
      byte[] code = Base64.getUrlDecoder().decode(text);
      boolean hasForm = code.length > 0 && code[0] >= 1 && code[0] <= Form.values().length;
      if (hasForm && code.length == 1 + SECRET_BYTES + leadBytes(Form.values()[code[0] - 1])) {
        return code;
      }
    } catch (IllegalArgumentException notBase64) {
      // Refused below.
    }
    throw new Malformed("link", "is incomplete or damaged: copy all of it");
  }

  /** The address of the node that the link names. It works at the network's other nodes too. */
  public URI node() {
    return node;
  }

  @Internal
  public Form form() {
    return Form.values()[code[0] - 1];
  }

  /** The maker's address, or the first 16 bytes of the id of the group or the network. */
  @Internal
  public Bytes lead() {
    return Bytes.of(Arrays.copyOfRange(code, 1 + SECRET_BYTES, code.length));
  }

  /** Whether the link leads to this group or network. */
  public boolean leadsTo(Hash chat) {
    return form() != Form.PERSON && Arrays.equals(lead().view(), lead(form(), chat));
  }

  /** The invitation's key. */
  @Internal
  public SigningKey key() {
    return SigningKey.of(hash("parley/link/1", code));
  }

  /** The whole link, with its secret. */
  public String url() {
    String text = Base64.getUrlEncoder().withoutPadding().encodeToString(code);
    return BaseUrl.resolve(node, "/") + MARK + text;
  }

  /** Without the code, so that a log never contains it. */
  @Override
  public String toString() {
    return "JoinLink[" + node + "]";
  }

  private static byte number(Form form) {
    return (byte) (form.ordinal() + 1);
  }

  private static int leadBytes(Form form) {
    return form == Form.PERSON ? Address.LENGTH : ID_BYTES;
  }

  private static byte[] lead(Form form, Bytes to) {
    return Arrays.copyOf(to.view(), leadBytes(form));
  }

  private static byte[] hash(String domain, byte[] input) {
    byte[] prefix = (domain + '\0').getBytes(StandardCharsets.US_ASCII);
    return Blake3.hash(
        ByteBuffer.allocate(prefix.length + input.length).put(prefix).put(input).array());
  }
}
