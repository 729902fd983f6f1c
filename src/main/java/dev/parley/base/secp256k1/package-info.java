/// ECDSA over secp256k1, implemented by the native libsecp256k1 with Bouncy Castle as the fallback.
@NullMarked
package dev.parley.base.secp256k1;

import org.jspecify.annotations.NullMarked;
