package dev.parley.libp2p.noise;

import java.security.Provider;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// The security provider of Conscrypt (BoringSSL), if its native library loads. It isn't
/// registered, so other code of the program keeps its providers.
final class NativeProvider {

  /// The provider, if there is a native library. Static, since a process loads the library once.
  static final @Nullable Provider INSTANCE = load();

  private NativeProvider() {}

  private static @Nullable Provider load() {
    try {
      return Conscrypt.newProvider();
    } catch (RuntimeException | LinkageError e) {
      LoggerFactory.getLogger(NativeProvider.class)
          .info(
              "connections to peers use Java's encryption, which is slower than Conscrypt's: {}",
              cause(e));
      return null;
    }
  }

  private static String cause(Throwable e) {
    if (e.getCause() instanceof ClassNotFoundException) {
      return "that optional library is not on the class path";
    }
    Throwable root = e;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root.toString();
  }
}
