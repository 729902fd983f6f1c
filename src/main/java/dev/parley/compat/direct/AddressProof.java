package dev.parley.compat.direct;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.compat.direct.ControlMessage.Proof;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.SigningString;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Proves that the owner of an address is at one end of this session. The signature covers the end,
/// the address and both ephemeral keys, so it is useless in other sessions.
record AddressProof(boolean listener, byte[] prover, byte[] verifier) {

  Proof by(SigningKey key) {
    Address address = key.address();
    return new Proof(listener, address, key.sign(SigningString.PLAIN, text(address)));
  }

  /// Verifies an address proof. It may load a native library, so do not call it on an event loop.
  boolean holds(Proof proof) {
    return proof.listener() == listener
        && new Signatures(Secp256k1.load())
            .signedBy(
                proof.address(), SigningString.PLAIN, text(proof.address()), proof.signature());
  }

  private byte[] text(Address address) {
    HexFormat hex = HexFormat.of();
    return String.join(
            "\n",
            "parley direct 1",
            "ADDRESS",
            listener ? "listener" : "connecter",
            address.toString(),
            hex.formatHex(prover),
            hex.formatHex(verifier))
        .getBytes(StandardCharsets.US_ASCII);
  }
}
