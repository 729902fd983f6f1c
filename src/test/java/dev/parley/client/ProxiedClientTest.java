package dev.parley.client;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ConnectProxy;
import dev.parley.Programs;
import dev.parley.crypto.SelfSigned;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PfxOptions;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Both kinds of client, in a process of their own that has HTTPS_PROXY.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class ProxiedClientTest {

  @Test
  void requests_go_through_the_proxy_and_its_refusal_is_named(Vertx vertx, @TempDir Path directory)
      throws Exception {
    String store =
        SelfSigned.in(directory, "dns:" + ConnectProxy.NAME + ",dns:localhost").toString();
    PfxOptions keys = new PfxOptions().setPath(store).setPassword(SelfSigned.PASSWORD);
    int port =
        await(
                vertx
                    .createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(keys))
                    .requestHandler(request -> request.response().setStatusCode(418).end())
                    .listen(0, "127.0.0.1"))
            .actualPort();
    ProcessBuilder child =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Djavax.net.ssl.trustStore=" + store,
            "-Djavax.net.ssl.trustStorePassword=" + SelfSigned.PASSWORD,
            "-Djdk.http.auth.tunneling.disabledSchemes=",
            "-cp",
            System.getProperty("java.class.path"),
            Child.class.getName(),
            "https://" + ConnectProxy.NAME + ":" + port,
            "https://other.invalid");
    child.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy"));
    child.environment().put("HTTPS_PROXY", new ConnectProxy(vertx).url(ConnectProxy.LOGIN));

    List<String> lines = Programs.run(child).lines().toList();

    assertThat(lines).filteredOn("status 418"::equals).as("%s", lines).hasSize(2);
    assertThat(lines)
        .filteredOn(line -> line.endsWith("the proxy opened no tunnel (HTTP status 403)"))
        .as("%s", lines)
        .hasSize(2);
  }

  /// Asks each URL with each client, and prints how that has ended.
  static final class Child {

    public static void main(String[] urls) {
      Vertx vertx = Vertx.vertx();
      for (String url : urls) {
        ClientOptions options = ClientOptions.of(URI.create(url), SigningKey.random());
        for (ParleyClientImpl client :
            List.of(ParleyClientImpl.blocking(options), ParleyClientImpl.create(vertx, options))) {
          Throwable e = failure(client.node());
          System.out.println(
              e instanceof ApiException answer ? "status " + answer.status() : e.getMessage());
        }
      }
      System.exit(0);
    }
  }
}
