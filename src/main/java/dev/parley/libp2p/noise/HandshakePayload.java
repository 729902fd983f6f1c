package dev.parley.libp2p.noise;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.keys.PublicKey;
import dev.parley.libp2p.wire.ProtoReader;
import dev.parley.libp2p.wire.ProtoWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The payload of a handshake: the identity key, its signature of the Noise key, and the supported
/// muxers.
record HandshakePayload(byte[] identityKey, byte[] signature, List<String> muxers) {

  /// The maximum size of a handshake payload, which fits an RSA key, its signature, and other
  /// implementations' extensions.
  static final int MAX_LENGTH = 4 << 10;

  /// The maximum number of muxers in a handshake; more make it malformed.
  static final int MAX_MUXERS = 16;

  private static final int IDENTITY_KEY = 1;
  private static final int IDENTITY_SIGNATURE = 2;
  private static final int EXTENSIONS = 4;
  private static final int STREAM_MUXERS = 2;

  /// The signature length of the longest accepted RSA key.
  private static final int MAX_SIGNATURE = 1_024;

  private static final int MAX_MUXER_NAME = 256;
  private static final byte[] DOMAIN =
      "noise-libp2p-static-key:".getBytes(StandardCharsets.US_ASCII);

  static HandshakePayload of(PrivateKey identity, byte[] noiseKey, List<String> muxers) {
    return new HandshakePayload(
        identity.publicKey().encoded(), identity.sign(signed(noiseKey)), muxers);
  }

  /// Decodes a handshake payload. Of repeated fields, the last wins.
  static HandshakePayload decode(byte[] encoded) {
    byte[] key = null;
    byte[] signature = null;
    List<String> muxers = List.of();
    ProtoReader reader = new ProtoReader(encoded);
    while (reader.next()) {
      switch (reader.field()) {
        case IDENTITY_KEY -> key = reader.bytes(KeyType.MAX_PUBLIC_LENGTH);
        case IDENTITY_SIGNATURE -> signature = reader.bytes(MAX_SIGNATURE);
        case EXTENSIONS -> muxers = muxers(reader.message(MAX_LENGTH));
        default -> reader.skip();
      }
    }
    if (key == null || signature == null) {
      throw new MalformedException("the handshake has no signed key");
    }
    return new HandshakePayload(key, signature, muxers);
  }

  private static List<String> muxers(ProtoReader extensions) {
    List<String> muxers = new ArrayList<>();
    while (extensions.next()) {
      if (extensions.field() != STREAM_MUXERS) {
        extensions.skip();
        continue;
      }
      if (muxers.size() == MAX_MUXERS) {
        throw new MalformedException("a handshake names more than " + MAX_MUXERS + " muxers");
      }
      muxers.add(extensions.text(MAX_MUXER_NAME));
    }
    return muxers;
  }

  byte[] encoded() {
    ProtoWriter payload =
        new ProtoWriter(256).bytes(IDENTITY_KEY, identityKey).bytes(IDENTITY_SIGNATURE, signature);
    if (!muxers.isEmpty()) {
      ProtoWriter extensions = new ProtoWriter();
      muxers.forEach(muxer -> extensions.text(STREAM_MUXERS, muxer));
      payload.message(EXTENSIONS, extensions);
    }
    return payload.toBytes();
  }

  /// Verifies the signature; returns the identity key.
  PublicKey proven(byte[] noiseKey) {
    PublicKey key = PublicKey.decode(identityKey);
    if (!key.verify(signed(noiseKey), signature)) {
      throw new Libp2pException(
          Libp2pException.Reason.IDENTITY, "the other side cannot prove its identity key");
    }
    return key;
  }

  private static byte[] signed(byte[] noiseKey) {
    byte[] message = Arrays.copyOf(DOMAIN, DOMAIN.length + noiseKey.length);
    System.arraycopy(noiseKey, 0, message, DOMAIN.length, noiseKey.length);
    return message;
  }
}
