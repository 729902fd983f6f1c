package dev.parley.cli.bot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsCommandTest {

  @Test
  void show_creates_no_file_while_the_gateway_is_still_making_its_account(@TempDir Path directory)
      throws IOException {
    Path key = directory.resolve("bot.json");
    Path database = directory.resolve("bot.json.db");
    Map<String, String> passphrase = Map.of("PARLEY_PASSPHRASE", "secret");
    InProcessCli.newKey(key, passphrase);
    Files.deleteIfExists(database);

    InProcessCli.Result result =
        new InProcessCli().environment(passphrase).run("bot", "--key", key.toString(), "show");

    assertThat(result.err()).contains("has not been ready yet");
    assertThat(database).doesNotExist();
  }
}
