package dev.parley.cli.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.crypto.Mnemonic;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.Wallet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KeyCommandTest {

  private static final String HEX =
      "9b131221d8d9f8d0e7cac6b08d1cf043fb407d5733eb703756de46fcfc38be98";
  private static final String ADDRESS = "0x12434b6d75c99fb9e92d699b4681083d38ef6842";

  @TempDir private Path directory;

  private String key;

  @BeforeEach
  void place() {
    key = directory.resolve("deep/key.json").toString();
  }

  private static InProcessCli shell() {
    return new InProcessCli().environment("PARLEY_PASSPHRASE", "secret");
  }

  private Result imported() {
    return shell().input(HEX + "\n").run("key", "import", "--light", "--key", key);
  }

  @Test
  void new_shows_the_address_and_the_mnemonic_of_the_key_it_keeps() throws Exception {
    Result made = shell().run("key", "new", "--light", "--key", key);

    assertThat(made.code()).isZero();
    SigningKey kept = Wallet.decrypt(Files.readAllBytes(Path.of(key)), "secret".toCharArray());
    assertThat(made.lines().get(0)).isEqualTo(kept.address().toString());
    assertThat(Mnemonic.parse(made.lines().get(1)).key(0).address()).isEqualTo(kept.address());
  }

  @Test
  void only_the_owner_can_read_the_key_file() throws Exception {
    imported();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(key))))
        .isEqualTo("rw-------");
  }

  @Test
  void an_unlocked_key_is_kept_for_the_next_command() {
    assumeTrue(Files.isWritable(Path.of("/dev/shm")), "there is no directory in memory");
    imported();
    String[] search = {"chat", "--key", key, "--keep-key", "1", "search", "word"};
    assertThat(new InProcessCli().run(search).err()).contains("passphrase");

    assertThat(shell().run(search).code()).isZero();

    assertThat(new InProcessCli().run(search).code()).isZero();
  }

  @Test
  void a_key_file_is_never_overwritten() {
    imported();
    Result again = shell().run("key", "new", "--light", "--key", key);
    assertThat(again.code()).isEqualTo(1);
    assertThat(again.err()).contains("exists already").hasLineCount(1);
  }

  @Test
  void show_needs_no_passphrase() {
    imported();
    assertThat(new InProcessCli().run("key", "show", "--key", key).out().strip())
        .isEqualTo(ADDRESS);
  }

  @Test
  void import_reads_a_mnemonic_and_its_index() {
    String words =
        "abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon"
            + " about";
    Result first = shell().input(words).run("key", "import", "--light", "--key", key);
    Result second =
        shell().input(words).run("key", "import", "--light", "--index", "1", "--key", key + "2");
    assertThat(first.out().strip()).isEqualTo("0x9858effd232b4033e47d90003d41ec34ecaeda94");
    assertThat(second.out().strip()).isEqualTo("0x6fac4d18c912343bf86fa7049364dd4e424ab9c0");
  }

  @Test
  void a_wrong_word_is_named_and_no_file_is_made() {
    Result refused = shell().input("test ".repeat(11) + "jnuk").run("key", "import", "--key", key);

    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err()).contains("word 12", "did you mean junk?");
    assertThat(Path.of(key)).doesNotExist();
  }

  @Test
  void an_invalid_key_is_refused_without_printing_it() {
    Result refused =
        shell().input("z" + HEX.substring(1)).run("key", "import", "--light", "--key", key);
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err()).hasLineCount(1).doesNotContain(HEX.substring(1));
  }

  @Test
  void export_prints_the_encrypted_file_unless_told_otherwise() {
    imported();
    assertThat(shell().run("key", "export", "--key", key).out())
        .contains("\"version\":3")
        .doesNotContain(HEX);
    assertThat(shell().run("key", "export", "--private-key", "--key", key).out().strip())
        .isEqualTo(HEX);
  }

  @Test
  void a_wrong_passphrase_is_reported() {
    imported();
    Result refused =
        new InProcessCli()
            .environment("PARLEY_PASSPHRASE", "guess")
            .run("key", "export", "--private-key", "--key", key);
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err().strip()).isEqualTo("parley key export: wrong passphrase");
  }

  @Test
  void a_prompt_asks_twice() {
    Result typo =
        new InProcessCli().typing("one", "other").run("key", "new", "--light", "--key", key);
    assertThat(typo.err()).contains("the two passphrases differ");
    Result made =
        new InProcessCli().typing("one", "one").run("key", "new", "--light", "--key", key);
    assertThat(made.code()).isZero();
  }

  @Test
  void a_passphrase_file_wins_over_the_environment() throws Exception {
    Path file = Files.writeString(directory.resolve("passphrase"), "from file\nrest");
    String[] words = {"key", "new", "--light", "--key", key, "--passphrase-file", file.toString()};
    shell().run(words);
    assertThat(Wallet.decrypt(Files.readAllBytes(Path.of(key)), "from file".toCharArray()))
        .isNotNull();
  }

  @Test
  void an_empty_passphrase_is_refused() {
    Result refused = new InProcessCli().typing("", "").run("key", "new", "--light", "--key", key);
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err()).contains("must not be empty");
  }

  @Test
  void without_a_terminal_the_error_says_how_to_pass_the_passphrase() {
    Result refused = new InProcessCli().run("key", "new", "--light", "--key", key);
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err()).contains("--passphrase-file").contains("PARLEY_PASSPHRASE");
  }
}
