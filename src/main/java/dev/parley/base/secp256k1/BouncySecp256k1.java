package dev.parley.base.secp256k1;

import dev.parley.base.LateInit;
import java.math.BigInteger;
import java.util.Arrays;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.ECAlgorithms;
import org.bouncycastle.math.ec.ECMultiplier;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;
import org.jspecify.annotations.Nullable;

/// The BouncyCastle implementation: slower than the native one, but portable.
public final class BouncySecp256k1 implements Secp256k1 {

  private static final int NUMBER_LENGTH = 32;

  private final ECDomainParameters curve;
  private final BigInteger order;
  private final BigInteger halfOrder;
  private final String name;

  public BouncySecp256k1() {
    this("BouncyCastle");
  }

  /// @param name the name in logs, which may include why this implementation was chosen
  BouncySecp256k1(String name) {
    this.name = name;
    X9ECParameters parameters = CustomNamedCurves.getByName("secp256k1");
    curve = new ECDomainParameters(parameters);
    order = curve.getN();
    halfOrder = order.shiftRight(1);
  }

  @Override
  public byte @Nullable [] recover(byte[] hash, byte[] signature, int recoveryId) {
    if ((recoveryId & 1) != recoveryId) {
      throw new IllegalArgumentException("recovery id must be 0 or 1");
    }
    BigInteger r = new BigInteger(1, signature, 0, NUMBER_LENGTH);
    BigInteger s = new BigInteger(1, signature, NUMBER_LENGTH, NUMBER_LENGTH);
    if (!inRange(r) || !inRange(s)) {
      return null;
    }
    ECPoint nonce = point(signature, recoveryId);
    if (nonce == null) {
      return null;
    }
    BigInteger inverse = BigIntegers.modOddInverse(order, r);
    BigInteger forBase = order.subtract(number(hash)).multiply(inverse).mod(order);
    BigInteger forNonce = s.multiply(inverse).mod(order);
    ECPoint key = ECAlgorithms.sumOfTwoMultiplies(curve.getG(), forBase, nonce, forNonce);
    return key.isInfinity() ? null : encode(key);
  }

  /// The curve's point with r as x and the given parity of y.
  private @Nullable ECPoint point(byte[] signature, int parity) {
    byte[] compressed = new byte[1 + NUMBER_LENGTH];
    compressed[0] = (byte) (2 | parity);
    System.arraycopy(signature, 0, compressed, 1, NUMBER_LENGTH);
    try {
      return curve.getCurve().decodePoint(compressed);
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  @Override
  public byte[] sign(byte[] hash, byte[] privateKey) {
    return Arrays.copyOf(signRecoverable(hash, privateKey), SIGNATURE_LENGTH);
  }

  /// Computes the recovery id while signing: finding it by trial would add three times the cost.
  @Override
  public byte[] signRecoverable(byte[] hash, byte[] privateKey) {
    requireHash(hash);
    BigInteger key = checked(privateKey);
    NonceMultiplier nonce = new NonceMultiplier();
    ECDSASigner signer =
        new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())) {
          @Override
          protected ECMultiplier createBasePointMultiplier() {
            return nonce;
          }
        };
    signer.init(true, new ECPrivateKeyParameters(key, curve));
    BigInteger[] signed = signer.generateSignature(hash);
    boolean isHigh = signed[1].compareTo(halfOrder) > 0;
    BigInteger low = isHigh ? order.subtract(signed[1]) : signed[1];
    byte[] signature = new byte[SIGNATURE_LENGTH + 1];
    BigIntegers.asUnsignedByteArray(signed[0], signature, 0, NUMBER_LENGTH);
    BigIntegers.asUnsignedByteArray(low, signature, NUMBER_LENGTH, NUMBER_LENGTH);
    // Negating s also negates the point, which flips the parity.
    signature[SIGNATURE_LENGTH] = (byte) (nonce.isOdd() ^ isHigh ? 1 : 0);
    return signature;
  }

  /// Remembers the last computed point, which is the nonce point of the signature.
  private static final class NonceMultiplier extends FixedPointCombMultiplier {

    @LateInit private ECPoint point;

    @Override
    public ECPoint multiply(ECPoint base, BigInteger number) {
      point = super.multiply(base, number).normalize();
      return point;
    }

    boolean isOdd() {
      return point.getAffineYCoord().testBitZero();
    }
  }

  @Override
  public boolean verify(byte[] publicKey, byte[] hash, byte[] signature) {
    ECPublicKeyParameters point;
    try {
      point = new ECPublicKeyParameters(curve.getCurve().decodePoint(publicKey), curve);
    } catch (IllegalArgumentException notAPoint) {
      return false;
    }
    ECDSASigner verifier = new ECDSASigner();
    verifier.init(false, point);
    return verifier.verifySignature(
        hash,
        new BigInteger(1, signature, 0, NUMBER_LENGTH),
        new BigInteger(1, signature, NUMBER_LENGTH, NUMBER_LENGTH));
  }

  @Override
  public byte[] publicPoint(byte[] privateKey) {
    return encode(new FixedPointCombMultiplier().multiply(curve.getG(), checked(privateKey)));
  }

  private static byte[] encode(ECPoint point) {
    return Arrays.copyOfRange(point.getEncoded(false), 1, 1 + POINT_LENGTH);
  }

  private BigInteger checked(byte[] privateKey) {
    BigInteger key = new BigInteger(1, privateKey);
    if (privateKey.length != PRIVATE_KEY_LENGTH || !inRange(key)) {
      throw new IllegalArgumentException("not a private key");
    }
    return key;
  }

  private BigInteger number(byte[] hash) {
    requireHash(hash);
    return new BigInteger(1, hash).mod(order);
  }

  private static void requireHash(byte[] hash) {
    if (hash.length != HASH_LENGTH) {
      throw new IllegalArgumentException("a hash has 32 bytes");
    }
  }

  private boolean inRange(BigInteger number) {
    return number.signum() > 0 && number.compareTo(order) < 0;
  }

  @Override
  public String name() {
    return name;
  }
}
