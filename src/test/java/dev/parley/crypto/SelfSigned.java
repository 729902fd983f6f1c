package dev.parley.crypto;

import dev.parley.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A certificate that nobody vouches for, and its key.
public final class SelfSigned {

  public static final String PASSWORD = "secret";

  /// Files by subject, since keytool takes a second for each.
  private static final Map<String, byte[]> CREATED = new ConcurrentHashMap<>();

  static {
    // Each server encrypts the key anew, by default with 10 000 rounds of key derivation.
    System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
  }

  private SelfSigned() {}

  /// Creates a PKCS12 file for 127.0.0.1 in a directory.
  public static Path in(Path directory) throws IOException, InterruptedException {
    return in(directory, "ip:127.0.0.1");
  }

  /// Creates a PKCS12 file in a directory.
  ///
  /// @param subject as keytool takes it, such as `dns:example.org`
  public static Path in(Path directory, String subject) throws IOException, InterruptedException {
    Path store = directory.resolve("certificate.p12");
    if (CREATED.containsKey(subject)) {
      return Files.write(store, CREATED.get(subject));
    }
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    ProcessBuilder creating =
        new ProcessBuilder(keytool, "-genkeypair", "-keystore", store.toString());
    String options =
        "-keyalg EC -alias node -dname CN=test -ext SAN=%s -storetype PKCS12 -storepass %s";
    creating
        .command()
        .addAll(List.of(String.format(Locale.ROOT, options, subject, PASSWORD).split(" ")));
    for (String part : List.of("keyPbe", "certPbe", "mac")) {
      creating.command().add("-J-Dkeystore.pkcs12." + part + "IterationCount=1");
    }
    Programs.run(creating);
    CREATED.put(subject, Files.readAllBytes(store));
    return store;
  }
}
