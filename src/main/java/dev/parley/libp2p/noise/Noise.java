package dev.parley.libp2p.noise;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.transport.Duplex;
import dev.parley.libp2p.transport.Security;
import io.vertx.core.Future;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// The Noise protocol of libp2p (Noise_XX_25519_ChaChaPoly_SHA256): both sides prove their identity
/// keys, which stay hidden from eavesdroppers. One instance for each host.
public final class Noise implements Security {

  public static final String PROTOCOL = "/noise";

  private final Loop loop;
  private final X25519 curve;
  private final ChaChaPoly cipher = ChaChaPoly.fastest();
  private final Sha256 sha256 = new Sha256();
  private final X25519.Pair noiseKey;
  private final byte[] payload;
  private final boolean namesMuxers;

  /// Loads native libraries and classes. It may take most of a second, so call it outside of the
  /// loop before the constructor.
  public static void load() {
    PrivateKey key = PrivateKey.generate(KeyType.SECP256K1, new Random(0));
    X25519.Pair pair = X25519.fastest().pair(key.secret());
    HandshakePayload.of(key, pair.agree(pair.publicKey()), List.of());
    ChaChaPoly.fastest();
  }

  /// Creates a Noise key and signs it, once for all handshakes.
  ///
  /// @param muxers the supported muxers, the preferred one first; empty to disable early muxer
  ///   negotiation
  public Noise(PrivateKey key, List<String> muxers, Loop loop) {
    this(key, muxers, loop, X25519.fastest());
  }

  Noise(PrivateKey key, List<String> muxers, Loop loop, X25519 curve) {
    this.loop = loop;
    this.curve = curve;
    this.noiseKey = fresh();
    this.payload = HandshakePayload.of(key, noiseKey.publicKey(), muxers).encoded();
    this.namesMuxers = !muxers.isEmpty();
  }

  @Override
  public String protocol() {
    return PROTOCOL;
  }

  /// Runs the Noise handshake. The caller enforces the timeout by closing the connection.
  @Override
  public Future<Secured> secure(Duplex link, boolean initiator, @Nullable PeerId expected) {
    return new Handshake(this, link, initiator, expected).run();
  }

  XxPattern pattern() {
    SymmetricState state = new SymmetricState(XxPattern.NAME, sha256, cipher);
    return new XxPattern(state, noiseKey, fresh());
  }

  byte[] payload() {
    return payload;
  }

  boolean namesMuxers() {
    return namesMuxers;
  }

  Loop loop() {
    return loop;
  }

  private X25519.Pair fresh() {
    byte[] secret = new byte[X25519.LENGTH];
    loop.random().nextBytes(secret);
    return curve.pair(secret);
  }
}
