package dev.parley.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ClientOptionsTest {

  @Test
  void a_with_method_changes_only_its_own_option() {
    InstantSource clock = InstantSource.fixed(Instant.EPOCH);
    List<UnaryOperator<ClientOptions>> changes =
        List.of(
            options -> options.withSignatureVersion(2),
            options -> options.withTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(2)),
            options -> options.withClock(clock),
            options -> options.withMaxClockCorrection(Duration.ofSeconds(3)),
            options -> options.withRetry(Duration.ofSeconds(4)));
    ClientOptions all = ClientOptions.of(URI.create("http://localhost:1"), SigningKey.random());
    for (UnaryOperator<ClientOptions> change : changes) {
      all = change.apply(all);
    }

    for (UnaryOperator<ClientOptions> change : changes) {
      ClientOptions changed = change.apply(all);
      assertThat(changed.signatureVersion()).isEqualTo(2);
      assertThat(changed.clock()).isSameAs(clock);
      assertThat(changed.connectTimeout()).hasSeconds(1);
      assertThat(changed.requestTimeout()).hasSeconds(2);
      assertThat(changed.maxClockCorrection()).hasSeconds(3);
      assertThat(changed.retry()).hasSeconds(4);
    }
  }
}
