package dev.parley.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A certificate that nobody vouches for, and its key. */
public final class SelfSigned {

  public static final String PASSWORD = "secret";

  /** Files by subject, since keytool takes a second for each. */
  private static final Map<String, byte[]> CREATED = new ConcurrentHashMap<>();

  private SelfSigned() {}

  /** Creates a PKCS12 file for 127.0.0.1 in a directory. */
  public static Path in(Path directory) throws IOException, InterruptedException {
    return in(directory, "ip:127.0.0.1");
  }

  /**
   * Creates a PKCS12 file in a directory.
   *
   * @param subject as keytool takes it, such as {@code dns:example.org}
   */
  public static Path in(Path directory, String subject) throws IOException, InterruptedException {
    Path store = directory.resolve("certificate.p12");
    if (CREATED.containsKey(subject)) {
      return Files.write(store, CREATED.get(subject));
    }
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    String options =
        "-genkeypair -keyalg EC -alias node -dname CN=test -ext SAN="
            + subject
            + " -storetype PKCS12 -storepass "
            + PASSWORD;
    List<String> command =
        Stream.of(
                Stream.of(keytool),
                Stream.of(options.split(" ")),
                Stream.of("-keystore", store.toString()))
            .flatMap(words -> words)
            .toList();
    assertThat(
            new ProcessBuilder(command)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.INHERIT)
                .start()
                .waitFor())
        .isZero();
    CREATED.put(subject, Files.readAllBytes(store));
    return store;
  }
}
