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
import org.jspecify.annotations.Nullable;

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
    return GroupOp.of(leave).successor() != null
        && verifies(leave.chat(), leave.author(), leave.terms());
  }

  /** Returns the terms of the configure that confirms the successor in a leave. */
  public static Terms confirmationOf(MemberOp leave) {
    return Terms.NONE
        .with(Term.REPLACES, leave.author())
        .with(Term.SUCCESSOR, leave.terms().bytes(Term.SUCCESSOR))
        .with(Term.CONSENT, leave.terms().bytes(Term.CONSENT));
  }

  /**
   * Returns the successor that an op confirms; null if it lacks the consent, or one of the two keys
   * has signed it. The caller checks that the op is authorized, and that the old key has named a
   * successor.
   */
  public static @Nullable Address confirmedSuccessor(Hash network, GroupOp op) {
    Address old = op.confirms();
    if (old == null || old.equals(op.author()) || !verifies(network, old, op.terms())) {
      return null;
    }
    Address successor = op.terms().address(Term.SUCCESSOR);
    return op.author().equals(successor) ? null : successor;
  }

  private static boolean verifies(Hash network, Address old, Terms terms) {
    Address successor = terms.address(Term.SUCCESSOR);
    if (successor == null || successor.equals(old)) {
      return false;
    }
    try {
      Signature consent = Signature.of(terms.bytes(Term.CONSENT).view());
      return new Signatures(Secp256k1.load())
          .signedBy(successor, SigningString.PLAIN, text(network, old, successor), consent);
    } catch (Malformed noSignature) {
      return false;
    }
  }

  private static byte[] text(Hash network, Address old, Address successor) {
    String text = "parley/successor/1 " + network.toHex() + " " + old + " " + successor;
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
