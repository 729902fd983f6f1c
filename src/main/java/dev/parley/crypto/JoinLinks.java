package dev.parley.crypto;

import static dev.parley.crypto.JoinLink.SECRET_BYTES;
import static dev.parley.crypto.JoinLink.hash;
import static dev.parley.crypto.JoinLink.lead;

import dev.parley.crypto.JoinLink.Form;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Random;

/// Creates the codes of new [JoinLink]s.
public final class JoinLinks {

  private JoinLinks() {}

  /// Derives a link deterministically, so that its creator can recover it on any device.
  ///
  /// @param to the creator's address, the group's id or the network id
  /// @param expires the invitation's expiry term
  public static JoinLink derive(URI node, Form form, Bytes to, SigningKey maker, long expires) {
    byte[] lead = lead(form, to);
    ByteBuffer input = ByteBuffer.allocate(32 + 1 + lead.length + Long.BYTES);
    input.put(maker.privateKey()).put(number(form)).put(lead).putLong(expires);
    return of(node, form, hash("parley/link-secret/1", input.array()), lead);
  }

  /// Derives a link that requires approval. Anybody who can read the network's roster can compute
  /// it.
  ///
  /// @param expires the invitation's expiry term
  public static JoinLink withApproval(URI node, Hash network, long expires) {
    ByteBuffer input =
        ByteBuffer.allocate(Hash.LENGTH + Long.BYTES).put(network.view()).putLong(expires);
    return of(
        node, Form.NETWORK, hash("parley/poster/1", input.array()), lead(Form.NETWORK, network));
  }

  /// Creates a link with a random secret, which cannot be recovered.
  ///
  /// @param to the creator's address, the group's id or the network id
  public static JoinLink random(URI node, Form form, Bytes to, Random secure) {
    byte[] secret = new byte[SECRET_BYTES];
    secure.nextBytes(secret);
    return of(node, form, secret, lead(form, to));
  }

  /// Returns the same link with another node's address.
  public static JoinLink at(URI node, JoinLink link) {
    return new JoinLink(node, link.code());
  }

  private static JoinLink of(URI node, Form form, byte[] secret, byte[] lead) {
    ByteBuffer code = ByteBuffer.allocate(1 + SECRET_BYTES + lead.length);
    return new JoinLink(
        node, code.put(number(form)).put(secret, 0, SECRET_BYTES).put(lead).array());
  }

  private static byte number(Form form) {
    return (byte) (form.ordinal() + 1);
  }
}
