package dev.parley.crypto;

import dev.parley.base.Malformed;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Signature;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.charset.StandardCharsets;

/**
 * The signature by which a new key agrees to succeed an old one. Without it, anybody could pass off
 * somebody else's key as their own.
 */
public final class Consent {
  private Consent() {}

  /** The terms of the leave by which {@code old} names its successor. */
  public static Terms terms(Hash network, Address old, SigningKey successor) {
    Signature consent =
        successor.sign(SigningString.PLAIN, text(network, old, successor.address()));
    return Terms.NONE.with(Term.SUCCESSOR, successor.address()).with(Term.CONSENT, consent);
  }

  /** Whether an op is a leave that names another key as successor, with that key's consent. */
  public static boolean isGiven(MemberOp leave) {
    Address successor = GroupOp.of(leave).successor();
    if (successor == null || successor.equals(leave.author())) {
      return false;
    }
    try {
      Signature consent = Signature.of(leave.terms().bytes(Term.CONSENT).view());
      byte[] text = text(leave.chat(), leave.author(), successor);
      return new Signatures(Secp256k1.load())
          .signedBy(successor, SigningString.PLAIN, text, consent);
    } catch (Malformed noSignature) {
      return false;
    }
  }

  private static byte[] text(Hash network, Address old, Address successor) {
    String text = "parley/successor/1 " + network.toHex() + " " + old + " " + successor;
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
