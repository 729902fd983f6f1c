package dev.parley.node.backup;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import dev.parley.crypto.HexSecretFile;
import dev.parley.crypto.Mnemonic;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.UnusableKeyException;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.config.DataSettings;
import dev.parley.node.roster.NetworkBootstrap;
import dev.parley.node.roster.NetworkFile;
import dev.parley.node.roster.RootKeyFile;
import dev.parley.protocol.Hash;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A printable backup of the secrets that no other node has, from which a new server can replace
/// this node. Each key is a 24-word mnemonic with a checksum.
///
/// @param root null if the node does not have the root key
public record RecoveryKeys(Hash network, PrivateKey node, @Nullable SigningKey root) {

  private static final String ROOT = "Root key";
  private static final String NODE = "Node key";
  private static final String NETWORK = "Network id";
  private static final Pattern HEADING =
      Pattern.compile("(?im)^\\h*(" + String.join("|", ROOT, NODE, NETWORK) + ")\\b");

  private static final Pattern WORD = Pattern.compile("\\p{L}+");
  private static final int WORDS = 24;
  private static final int WORDS_PER_LINE = 6;
  private static final int MAX_TEXT_BYTES = 16_384;

  private static final String ABOUT =
      """
      Parley recovery keys

      With this text, a new server can take the place of a lost one: type the
      words below into a file, with their headings, and run `parley restore --keys`.
      The numbers are not needed. Keep the text secret, and not on the server.
      """;

  public RecoveryKeys {
    if (root != null && !NetworkBootstrap.networkOf(root.address()).equals(network)) {
      throw new BackupException("this is not the root key of the node's network");
    }
  }

  /// Reads the keys of a node. Blocks on disk I/O.
  public static RecoveryKeys of(Path data, Path keyFile) {
    if (!Files.isDirectory(data)) {
      throw new BackupException("there is no data directory " + data);
    }
    Hash network = NetworkFile.networkOf(data);
    if (network == null) {
      throw new BackupException(
          data
              + " is not the data directory of a private network's node, so it has no keys to save. Give the right one with --data");
    }
    try {
      return new RecoveryKeys(network, HostKeyFile.load(keyFile), RootKeyFile.read(data));
    } catch (IOException e) {
      throw new BackupException("cannot read the node's keys", e);
    }
  }

  /// Reads a file with the [#text]. Throws [BackupException] if that has a mistake.
  public static RecoveryKeys read(Path file) {
    try {
      return parse(new String(SecretFile.read(file, MAX_TEXT_BYTES), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new BackupException("cannot read the keys", e);
    } catch (UnusableKeyException | MalformedException e) {
      throw new BackupException("cannot use the keys in " + file + ": " + e.getMessage());
    }
  }

  static RecoveryKeys parse(String text) {
    Map<String, String> sections = sections(text);
    byte[] rootSecret = secret(sections, ROOT);
    byte[] nodeSecret = secret(sections, NODE);
    byte[] id = secret(sections, NETWORK);
    if (nodeSecret == null) {
      throw new MalformedException("the heading \"" + NODE + ":\" is missing");
    }
    if (rootSecret == null && id == null) {
      throw new MalformedException(
          String.format(Locale.ROOT, "the heading \"%s:\" or \"%s:\" is missing", ROOT, NETWORK));
    }
    SigningKey root = rootSecret == null ? null : SigningKey.of(rootSecret);
    return new RecoveryKeys(
        id == null ? NetworkBootstrap.networkOf(requireNonNull(root).address()) : Hash.of(id),
        PrivateKey.of(KeyType.SECP256K1, nodeSecret),
        root);
  }

  /// Splits the printed recovery keys into sections, by heading.
  private static Map<String, String> sections(String text) {
    Map<String, String> sections = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    List<MatchResult> headings = HEADING.matcher(text).results().toList();
    for (int i = 0; i < headings.size(); i++) {
      int end = i + 1 < headings.size() ? headings.get(i + 1).start() : text.length();
      if (sections.put(headings.get(i).group(1), text.substring(headings.get(i).end(), end))
          != null) {
        throw new MalformedException("a heading is there twice; give the keys of one node only");
      }
    }
    return sections;
  }

  /// Decodes the mnemonic below a heading.
  private static byte @Nullable [] secret(Map<String, String> sections, String heading) {
    if (!sections.containsKey(heading)) {
      return null;
    }
    try {
      byte[] bytes = Mnemonic.parse(firstWords(sections.get(heading))).entropy();
      if (bytes.length != Hash.LENGTH) {
        throw new UnusableKeyException("12 of the 24 words are missing");
      }
      return bytes;
    } catch (UnusableKeyException e) {
      throw new MalformedException(
          String.format(Locale.ROOT, "below \"%s:\", %s", heading, e.getMessage()));
    }
  }

  /// Drops what follows a mnemonic, such as other output that was copied with it.
  private static String firstWords(String section) {
    return WORD.matcher(section)
        .results()
        .limit(WORDS)
        .map(MatchResult::group)
        .collect(Collectors.joining(" "));
  }

  /// Formats the recovery keys for printing, with instructions for their use.
  public String text() {
    StringBuilder text = new StringBuilder(ABOUT);
    if (root == null) {
      text.append("It has no root key, because that was not on the node.\n");
    } else {
      text.append("Whoever has the root key owns the network.\n");
      append(text, ROOT, root.privateKey());
    }
    append(text, NODE, node.secret());
    // The network id derives from the root key, so it is printed only without one.
    if (root == null) {
      append(text, NETWORK, network.toArray());
    }
    return text.toString();
  }

  private static void append(StringBuilder text, String name, byte[] bytes) {
    text.append('\n').append(name).append(":\n");
    String[] words = Mnemonic.of(bytes).words().split(" ");
    for (int number = 1; number <= words.length; number++) {
      String format = number % WORDS_PER_LINE == 0 ? "%3d %s\n" : "%3d %-9s";
      text.append(String.format(Locale.ROOT, format, number, words[number - 1]));
    }
  }

  /// Initializes an empty data directory from the recovery keys, without records.
  void writeNode(Path data) throws IOException {
    PrivateFiles.write(data.resolve(DataSettings.KEY_FILE), node.encoded());
    NetworkFile.createIfMissing(data, network);
  }

  /// Writes the root key to the data directory, if the recovery keys include it.
  void writeRootKey(Path data) throws IOException {
    if (root != null) {
      PrivateFiles.replace(RootKeyFile.in(data), HexSecretFile.encode(root.privateKey()));
    }
  }

  /// Records in the node's data directory that its keys were saved.
  void noteAsSaved(Path data) throws IOException {
    RecoveryNotes notes = new RecoveryNotes(data);
    if (root != null && !notes.isRootKeySaved()) {
      notes.rootKeySaved(Instant.now());
    }
  }

  /// Puts the root key into the data directory of a node of its network, which may be running.
  ///
  /// @return false if that is another node than the one whose keys these are
  public boolean putBackRootKey(Path data, Path keyFile) {
    if (!network.equals(NetworkFile.networkOf(data))) {
      throw new BackupException(
          String.format(
              Locale.ROOT,
              "%s belongs to another network than these keys. If the node there has only just founded"
                  + " one, put it aside first: see /docs/run/disaster-recovery",
              data));
    }
    if (root == null) {
      throw new BackupException(
          data + " has a node already, and these keys have no root key for it");
    }
    try {
      writeRootKey(data);
      boolean isSameNode =
          Files.exists(keyFile) && HostKeyFile.load(keyFile).peerId().equals(node.peerId());
      if (isSameNode) {
        noteAsSaved(data);
      }
      return isSameNode;
    } catch (IOException e) {
      throw new BackupException("cannot write the root key", e);
    }
  }

  /// Hides the keys, so that a log never contains them.
  @Override
  public String toString() {
    return "RecoveryKeys";
  }
}
