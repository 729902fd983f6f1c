package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.cli.load.LoadTarget;
import dev.parley.cli.load.TemporaryCertificate;
import dev.parley.client.WriteConcern;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import javax.net.ssl.SSLContext;

/** Duration, TLS and load for the benchmarks of node processes. */
final class Benchmarks {

  /** The duration of a published measurement. */
  static final int SECONDS = Integer.getInteger("parley.seconds", 60);

  private static final int CHATS = 100;

  private Benchmarks() {}

  /** Creates a certificate, and makes it the default trust store of this JVM. */
  static TemporaryCertificate trustedCertificate(Path directory) throws Exception {
    TemporaryCertificate certificate = TemporaryCertificate.create(directory);
    Path file = directory.resolve("trust.p12");
    try (OutputStream out = Files.newOutputStream(file)) {
      certificate.trustStore().store(out, "benchmark".toCharArray());
    }
    System.setProperty("javax.net.ssl.trustStore", file.toString());
    System.setProperty("javax.net.ssl.trustStorePassword", "benchmark");
    SSLContext.setDefault(certificate.clientContext());
    return certificate;
  }

  /** Makes the nodes serve HTTPS without rate limits, from their next start. */
  static void serveTls(JarNetwork network, TemporaryCertificate certificate) {
    certificate.nodeSettings().forEach(network::set);
    LoadReport.LIMITS_OFF.forEach(network::set);
  }

  /** The load of {@code parley bench http --binary --plain}, signed for {@code node}. */
  static LoadRun load(LoadPlan.Mode mode, URI url, JarNode node) throws Exception {
    return load(mode, WriteConcern.ACCEPTED, 32, url, node);
  }

  /** Sends over TLS, with 128 requests in flight at most. */
  static LoadRun sends(WriteConcern concern, JarNode node) throws Exception {
    return load(LoadPlan.Mode.WRITES, concern, 128, node.httpsUrl(), node);
  }

  static LoadRun load(
      LoadPlan.Mode mode, WriteConcern concern, int connections, URI url, JarNode node)
      throws Exception {
    LoadPlan plan =
        new LoadPlan(
            mode, concern, connections, 1_000, CHATS, 256, true, true, CHATS * LoadPlan.PAGE, 1);
    LoadTarget target =
        new LoadTarget(url, node.id(), SSLContext.getDefault(), OptionalLong.of(node.pid()));
    return new LoadRun(plan, target, new PrintWriter(Writer.nullWriter()));
  }

  /** Runs a load, and returns the number of requests. Fails if one of them does. */
  static long requests(LoadRun load, int rate, int seconds) throws IOException {
    LoadReport report = load.measure(rate, seconds);
    assertThat(report.failures()).as("failed requests").isEmpty();
    return report.succeeded();
  }
}
