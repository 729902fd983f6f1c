package dev.parley.crypto;

import dev.parley.base.MalformedException;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Signature;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.charset.StandardCharsets;

/// The signature by which a new key agrees to succeed an old one. Without it, anybody could pass
/// off somebody else's key as their own.
public final class Consent {
  private Consent() {}

  /// The terms of the join by which a new key succeeds `old`.
  public static Terms joinTerms(Hash network, Address old, SigningKey successor) {
    Signature consent =
        successor.sign(SigningString.PLAIN, text(network, old, successor.address()));
    return Terms.NONE.with(Term.CONSENT, consent);
  }

  /// The terms of the leave by which `old` retires itself, and names its new key.
  public static Terms leaveTerms(Hash network, Address old, SigningKey successor) {
    return joinTerms(network, old, successor).with(Term.SUCCESSOR, successor.address());
  }

  /// Whether a join has the consent of its target to succeed `old`.
  public static boolean isInJoin(Hash network, Address old, GroupOp join) {
    return join.isAdd() && verifies(network, old, join.target(), join.terms());
  }

  /// Whether an op is a leave that names a successor, with that key's consent.
  public static boolean isInLeave(Hash network, GroupOp leave) {
    Address successor = leave.successor();
    return successor != null && verifies(network, leave.author(), successor, leave.terms());
  }

  private static boolean verifies(Hash network, Address old, Address successor, Terms terms) {
    if (successor.equals(old)) {
      return false;
    }
    try {
      Signature consent = Signature.of(terms.bytes(Term.CONSENT).view());
      return new Signatures(Secp256k1.load())
          .signedBy(successor, SigningString.PLAIN, text(network, old, successor), consent);
    } catch (MalformedException noSignature) {
      return false;
    }
  }

  private static byte[] text(Hash network, Address old, Address successor) {
    String text = "parley/successor/1 " + network.toHex() + " " + old + " " + successor;
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
