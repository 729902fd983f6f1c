/** ECDSA over secp256k1 by libsecp256k1 where it runs, else by BouncyCastle. */
package dev.parley.base.secp256k1;
