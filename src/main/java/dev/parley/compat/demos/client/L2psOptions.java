package dev.parley.compat.demos.client;

import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.proof.ProofKey;
import java.time.InstantSource;

/// Identity options of an L2PS client.
///
/// @param connection the connection options
/// @param key the client's Ed25519 key: the public half, in hex, is its address
/// @param network the network that it joins
/// @param clock the clock for signed times
public record L2psOptions(
    DemosOptions connection, ProofKey key, String network, InstantSource clock) {

  public L2psOptions {
    if (key.algorithm() != ProofAlgorithm.ED25519) {
      throw new IllegalArgumentException("an address is an ed25519 key");
    }
    if (!network.matches("[A-Za-z0-9_-]{1,128}")) {
      throw new IllegalArgumentException(
          "a network's name has letters, digits, - and _, not " + network);
    }
  }
}
