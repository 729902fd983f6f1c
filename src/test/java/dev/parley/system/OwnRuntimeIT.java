package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.parley.FreePort;
import dev.parley.NeedsLinux;
import dev.parley.Programs;
import dev.parley.cli.InProcessCli;
import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadRun;
import dev.parley.client.WriteConcern;
import dev.parley.crypto.HexSecretFile;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.JarNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The program with a Java runtime of its own, as the archive, the package and the image have it.
@NeedsLinux
@Tag("release")
class OwnRuntimeIT {

  private static final String JAR = System.getProperty("parley.jar", "target/parley.jar");
  private static final String JDK = System.getProperty("java.home");
  private static final String PASSWORD = "secret";
  private static final Map<String, String> PASSPHRASE =
      Map.of("PARLEY_PASSPHRASE", "x", "PARLEY_KEEP_KEY", "0");

  private static Path tree;

  @TempDir private Path directory;

  @BeforeAll
  static void makeTree(@TempDir Path parent) throws Exception {
    Programs.assumeInstalled("zip");
    tree = parent.resolve("tree");
    ProcessBuilder make = new ProcessBuilder(".ci/make-tree", JAR, tree.toString());
    make.environment().put("JAVA_HOME", JDK);
    assertThat(run(make)).startsWith("0 ");
  }

  @Test
  void a_node_runs_without_another_java_and_with_its_native_libraries() throws Exception {
    ProcessBuilder starting = parley("node", "--http", "127.0.0.1:0", "--data", "data");
    starting.environment().put("PARLEY_P2P_LISTEN", "/ip4/127.0.0.1/tcp/0");
    starting.environment().put("XDG_CACHE_HOME", directory.resolve("cache").toString());
    starting.environment().put("JAVA_OPTS", "-XX:TieredStopAtLevel=1");

    try (JarNode node = new JarNode(starting)) {
      assertThat(node.metrics()).contains("jvm_memory_used_bytes");
      // The first long response for a browser makes the node load zstd.
      LoadPlan plan =
          Benchmarks.plan(
              LoadPlan.Mode.READS, WriteConcern.ACCEPTED, 1, 1, LoadPlan.BROWSER_ENCODINGS);
      LoadRun reads = Benchmarks.load(plan, node.url(), node);
      reads.prefill();
      Benchmarks.requests(reads, 2, 1);
      assertThat(node.log()).doesNotContain("WARN", "ERROR");
      await()
          .untilAsserted(() ->
              assertThat(Files.readString(Path.of("/proc/" + node.pid() + "/maps")))
                  .contains(
                      tree + "/runtime/", "rocksdbjni", "secp256k1", "conscrypt", "epoll", "zstd"));
    }
  }

  @Test
  void it_has_the_modules_that_a_cluster_needs() throws Exception {
    HexSecretFile.create(directory.resolve("secret"), new byte[32]);
    ProcessBuilder starting = parley("node", "--roles", "store", "--data", "data");
    starting.environment().put("PARLEY_CLUSTER_ENABLED", "true");
    starting.environment().put("PARLEY_CLUSTER_PORT", String.valueOf(FreePort.next()));
    starting.environment().put("PARLEY_CLUSTER_SECRET_FILE", "secret");
    starting.environment().put("JAVA_OPTS", "-XX:TieredStopAtLevel=1");

    try (JarNode node = new JarNode(starting)) {
      assertThat(node.log()).doesNotContain("ERROR");
    }
  }

  @Test
  void the_jar_has_the_signatures_for_macos_and_the_tree_only_its_own_libraries() throws Exception {
    assertThat(nativeLibraries(Path.of(JAR)))
        .contains("fr/acinq/secp256k1/jni/native/darwin/libsecp256k1-jni.dylib");
    assertThat(nativeLibraries(tree.resolve("parley")))
        .allMatch(name -> name.endsWith(".so") && !name.contains("musl"))
        .filteredOn(name -> name.contains("rocksdb"))
        .hasSize(1);
  }

  @Test
  void it_trusts_the_certificates_in_the_systems_file_and_no_others() throws Exception {
    KeyStore keys = selfSignedKey();
    byte[] certificate = keys.getCertificate("mykey").getEncoded();
    Path trusted = directory.resolve("trusted certificates.pem");
    Files.writeString(
        trusted,
        "# Fedora writes comments.\n-----BEGIN CERTIFICATE-----\n"
            + Base64.getMimeEncoder().encodeToString(certificate)
            + "\n-----END CERTIFICATE-----\n");
    InProcessCli.newKey(directory.resolve("key.json"), PASSPHRASE);
    AtomicInteger requests = new AtomicInteger();
    HttpsServer server = serve(keys, requests);
    try {
      String url = "https://127.0.0.1:" + server.getAddress().getPort();
      ProcessBuilder doctor = parley("doctor", "--key", "key.json", "--node", url);
      doctor.environment().putAll(PASSPHRASE);

      assertThat(run(doctor)).startsWith("1 ");
      assertThat(requests).hasValue(0);

      doctor.environment().put("SSL_CERT_FILE", trusted.toString());
      String output = run(doctor);
      assertThat(requests).as(output).hasPositiveValue();
    } finally {
      server.stop(0);
    }
    assertThat(tree.resolve("runtime/lib/security/cacerts")).doesNotExist();
  }

  @Test
  void a_runtime_in_a_directory_where_everybody_may_write_is_not_used() throws Exception {
    Files.copy(Path.of("src/main/sh/parley"), directory.resolve("parley"));
    Files.createSymbolicLink(directory.resolve("runtime"), tree.resolve("runtime"));
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));

    assertThat(run(parley().command("sh", "parley", "--version"))).contains("there is no Java");
  }

  private ProcessBuilder parley(String... words) {
    ProcessBuilder builder = new ProcessBuilder(tree.resolve("parley").toString());
    builder.command().addAll(List.of(words));
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().putAll(Map.of("JAVA_HOME", "/nowhere", "HOME", "/dev/null"));
    return builder.directory(directory.toFile());
  }

  private static String run(ProcessBuilder builder) throws Exception {
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return process.waitFor() + " " + output;
  }

  private static List<String> nativeLibraries(Path jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.matches(".*\\.(so|dll|dylib|jnilib)"))
          .toList();
    }
  }

  private KeyStore selfSignedKey() throws Exception {
    ProcessBuilder keytool = new ProcessBuilder(JDK + "/bin/keytool").directory(directory.toFile());
    String options = "-genkeypair -keyalg EC -dname CN=test -ext san=ip:127.0.0.1 -keystore keys";
    keytool.command().addAll(List.of((options + " -storepass " + PASSWORD).split(" ")));
    assertThat(run(keytool)).startsWith("0 ");
    return KeyStore.getInstance(directory.resolve("keys").toFile(), PASSWORD.toCharArray());
  }

  private static HttpsServer serve(KeyStore keys, AtomicInteger requests) throws Exception {
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(keys, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext(
        "/",
        exchange -> {
          requests.incrementAndGet();
          exchange.sendResponseHeaders(404, -1);
          exchange.close();
        });
    server.start();
    return server;
  }
}
