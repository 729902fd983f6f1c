package dev.parley.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataSettingsTest {

  private static final Path OTHER = Path.of("/other");
  private static final String SERVICE =
      """
      data = "/service"
      [node]
      key_file = "/keys/node.key"
      [backup]
      directory = "/backups"
      keep = 30
      [store]
      retention_days = 90
      file_days = 5
      min_free_disk_mb = 10
      """;

  @TempDir private Path directory;

  private final Map<String, String> environment = new HashMap<>();

  private DataSettings load(String toml, Path named) throws IOException {
    Path file = Files.writeString(directory.resolve("node.toml"), toml);
    environment.put("PARLEY_CONFIG", file.toString());
    return DataSettings.load(environment, named);
  }

  private static void assertAreOfService(DataSettings settings) {
    assertThat(settings.keyFile()).isEqualTo(Path.of("/keys/node.key"));
    assertThat(settings.backups()).isEqualTo(Path.of("/backups"));
    assertThat(settings.keepIn(Path.of("/backups"))).isEqualTo(30);
    assertThat(settings.store().retention()).hasDays(90);
    assertThat(settings.store().fileRetention()).hasDays(5);
    assertThat(settings.store().minFreeDiskBytes()).isEqualTo(10 << 20);
  }

  @Test
  void commands_get_the_settings_of_the_file() throws IOException {
    DataSettings settings = load(SERVICE, null);

    assertThat(settings.mistake()).isNull();
    assertThat(settings.data()).isEqualTo(Path.of("/service"));
    assertAreOfService(settings);
  }

  @Test
  void a_node_reads_the_same_file_unless_a_flag_names_another() throws IOException {
    load(SERVICE, null);
    Path empty = Files.createFile(directory.resolve("empty.toml"));

    assertThat(NodeConfig.load(null, environment, Map.of()).options().backup().keep())
        .isEqualTo(30);
    assertThat(NodeConfig.load(empty, environment, Map.of()).options().backup().keep())
        .isEqualTo(7);
  }

  @Test
  void the_environment_wins_over_the_file() throws IOException {
    environment.put("PARLEY_DATA", OTHER.toString());
    environment.put("PARLEY_BACKUP_DIRECTORY", "/mnt");

    assertThat(load(SERVICE, null).data()).isEqualTo(OTHER);
    assertThat(load(SERVICE, null).backups()).isEqualTo(Path.of("/mnt"));
  }

  @Test
  void another_name_of_the_same_directory_gets_the_settings() throws IOException {
    Path real = Files.createDirectory(directory.resolve("real"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), real);
    assertAreOfService(load(SERVICE, Path.of("/service/.")));

    environment.put("PARLEY_DATA", real.toString());
    assertAreOfService(load(SERVICE, link));
  }

  @Test
  void settings_that_name_no_directory_count_for_any() throws IOException {
    assertAreOfService(load(SERVICE.replace("data = \"/service\"", ""), OTHER));
  }

  @Test
  void a_file_for_another_directory_is_not_used() throws IOException {
    environment.put("PARLEY_STORE_FILE_DAYS", "3");

    DataSettings settings = load(SERVICE + "typo = 1", OTHER);

    assertThat(settings.mistake()).isNull();
    assertThat(settings.keyFile()).isEqualTo(OTHER.resolve("node.key"));
    assertThat(settings.backups()).isNull();
    assertThat(settings.store().fileRetention()).hasDays(3);
  }

  @Test
  void an_environment_for_another_directory_is_not_used_and_neither_is_its_file()
      throws IOException {
    environment.put("PARLEY_DATA", "/service");
    environment.put("PARLEY_BACKUP_DIRECTORY", "/backups");

    DataSettings settings = load("[node]\nkey_file = \"/keys/node.key\"", OTHER);

    assertThat(settings.keyFile()).isEqualTo(OTHER.resolve("node.key"));
    assertThat(settings.backups()).isNull();
  }

  @Test
  void backups_elsewhere_are_kept_as_before() throws IOException {
    assertThat(load(SERVICE, null).keepIn(OTHER)).isEqualTo(BackupOptions.KEEP_AS_BEFORE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kep = 30", "keep = -1"})
  void a_mistake_does_not_make_a_backup_delete_more(String line) throws IOException {
    DataSettings settings = load(SERVICE.replace("keep = 30", line), null);

    assertThat(settings.mistake()).hasMessageContaining("backup.ke");
    assertThat(settings.keepIn(Path.of("/backups"))).isEqualTo(BackupOptions.KEEP_AS_BEFORE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[http]\nprot = 1", "[http]\nport = 65536"})
  void the_other_settings_count_in_spite_of_a_mistake(String mistake) throws IOException {
    DataSettings settings = load(SERVICE + mistake, null);

    assertThat(settings.mistake()).hasMessageContaining("http.p");
    assertAreOfService(settings);
  }

  @Test
  void the_environment_counts_if_the_file_cannot_be_parsed() throws IOException {
    environment.put("PARLEY_DATA", "/service");

    DataSettings settings = load("domain = chat.example.org", null);

    assertThat(settings.mistake()).hasMessageContaining("node.toml, line 1");
    assertThat(settings.keyFile()).isEqualTo(Path.of("/service/node.key"));
  }

  @Test
  void another_process_gets_the_same_settings_without_the_file() throws IOException {
    Map<String, String> variables = load(SERVICE.replace("/service", "here"), null).variables();

    DataSettings again = DataSettings.load(variables, Path.of("here").toAbsolutePath());

    assertThat(again.mistake()).isNull();
    assertThat(variables.get("PARLEY_DATA")).startsWith("/");
    assertAreOfService(again);
  }
}
