package dev.parley.client.chat;

import dev.parley.base.Preview;
import dev.parley.base.SecretFile;
import dev.parley.client.ClientOptions;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.e2ee.SecretCopy;
import dev.parley.client.store.ChatStorage;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.UnusableKeyException;
import dev.parley.crypto.Wallet;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// A user's key file, opened. The file is the whole account: the signing key, the secret for
/// encrypted messages, and the node. So a copy of it is enough to read and send on another machine.
/// The methods block. Creating or opening the file takes 256 MiB of heap for a moment, for scrypt;
/// [ChatStorage#at] needs neither.
///
/// The file is an Ethereum wallet with two further fields: `parley` has the encrypted secret, and
/// `parley_node` the URL of the node. It is replaced atomically when one of them changes, so a
/// crash leaves the old file or the new one.
@Preview
public final class Account {

  public static final String PASSPHRASE_VARIABLE = "PARLEY_PASSPHRASE";

  private static final String SECRET = "parley";
  private static final String NODE = "parley_node";
  private static final int MAX_BYTES = 16 * 1024;

  private final Path file;
  private final SigningKey key;

  /// The content when the file was opened.
  private final JsonObject opened;

  private volatile @Nullable Object node;

  /// The device's storage, which is opened lazily.
  private @Nullable ChatStorage storage;

  private Account(Path file, byte[] content, SigningKey key) {
    this.file = file;
    this.key = key;
    this.opened = parse(content);
    this.node = opened.getValue(NODE);
  }

  /// Creates the key file of a new user. The user has no recovery words, so keep a copy of the
  /// file. As a side effect, web3j appends Bouncy Castle to the security providers of the JVM.
  ///
  /// @throws java.nio.file.FileAlreadyExistsException if the file exists
  /// @throws UnusableKeyException if the heap is too small
  public static Account create(Path keyFile, char[] passphrase) throws IOException {
    SecureRandom random = new SecureRandom();
    SigningKey key = SigningKey.random(random);
    Wallet.create(keyFile, key, passphrase, Wallet.Cost.STANDARD);
    Account account = unlock(keyFile, _ -> key);
    OwnKeys.create(ChatStorageImpl.of(account.storage()).keys(), random);
    return account;
  }

  /// Opens a key file with the passphrase in the environment variable `PARLEY_PASSPHRASE`.
  ///
  /// @throws UnusableKeyException if the variable is not set or wrong, or if the file is not a key
  ///   file
  public static Account open(Path keyFile) throws IOException {
    String passphrase = System.getenv(PASSPHRASE_VARIABLE);
    if (passphrase == null) {
      throw new UnusableKeyException(
          "set " + PASSPHRASE_VARIABLE + " to the passphrase of " + keyFile);
    }
    return open(keyFile, passphrase::toCharArray);
  }

  /// Opens a key file.
  ///
  /// @param passphrase is called once the file has been read
  /// @throws UnusableKeyException if the passphrase is wrong, or if the file is not a key file
  public static Account open(Path keyFile, Supplier<char[]> passphrase) throws IOException {
    return unlock(keyFile, wallet -> Wallet.decrypt(wallet, passphrase.get()));
  }

  /// Opens a key file whose key the caller may know already.
  ///
  /// @param decrypt gets the part of the file that never changes, and returns the key in it
  public static Account unlock(Path keyFile, Function<byte[], SigningKey> decrypt)
      throws IOException {
    byte[] content = SecretFile.read(keyFile, MAX_BYTES);
    return new Account(keyFile, content, decrypt.apply(encode(wallet(parse(content)))));
  }

  public SigningKey key() {
    return key;
  }

  /// Returns the node URL that is saved in the key file, if any.
  ///
  /// @throws UnusableKeyException if the saved value is not a valid URL
  public Optional<URI> node() {
    try {
      return Optional.ofNullable(node).map(url -> checked(URI.create(url.toString())));
    } catch (IllegalArgumentException _) {
      throw new UnusableKeyException(
          "the field " + NODE + " in " + file + " is not the URL of a node");
    }
  }

  /// Saves a node URL in the key file, replacing the previous one.
  ///
  /// @throws IllegalArgumentException if a client could not use this URL
  public void rememberNode(URI url) throws IOException {
    String text = checked(url).toString();
    if (!text.equals(node)) {
      write(NODE, text);
      node = text;
    }
  }

  private URI checked(URI url) {
    return ClientOptions.of(url, key).nodes().getFirst();
  }

  /// Returns the device's local storage, the encrypted database `FILE.db` beside the key file. A
  /// new device reads the encryption secret from the key file, and a new secret is written back to
  /// it.
  public synchronized ChatStorage storage() {
    if (storage == null) {
      JsonObject copy = opened.getValue(SECRET) instanceof JsonObject json ? json : null;
      storage =
          ChatStorageImpl.beside(
              file, key, keys -> SecretCopy.keep(keys, key, copy, this::saveSecret));
    }
    return storage;
  }

  /// Writes the encrypted secret to the key file. Tolerates a read-only file, because the database
  /// also holds the secret.
  private void saveSecret(JsonObject copy) {
    try {
      write(SECRET, copy);
    } catch (IOException e) {
      LoggerFactory.getLogger(Account.class)
          .warn("A copy of {} will lack the secret for encrypted messages: {}", file, e.toString());
    }
  }

  /// Updates a field of the key file. Uses a separate lock, because the storage calls this method
  /// while holding its own.
  private void write(String field, Object value) throws IOException {
    synchronized (opened) {
      replace(field, value);
    }
  }

  private void replace(String field, Object value) throws IOException {
    Path target = file.toRealPath();
    JsonObject json = parse(SecretFile.read(target, MAX_BYTES));
    if (!wallet(json).equals(wallet(opened))) {
      throw new IOException("the file has another key now");
    }
    byte[] content = encode(json.put(field, value));
    if (content.length > MAX_BYTES) {
      throw new IOException("the file would be too large to read");
    }
    SecretFile.replaceConcurrently(target, out -> Channels.newOutputStream(out).write(content));
  }

  private static JsonObject wallet(JsonObject content) {
    JsonObject wallet = content.copy();
    wallet.remove(SECRET);
    wallet.remove(NODE);
    return wallet;
  }

  private static JsonObject parse(byte[] content) {
    try {
      String text = new String(content, StandardCharsets.UTF_8);
      if (new JacksonCodec().fromString(text) instanceof JsonObject json) {
        return json;
      }
    } catch (DecodeException _) {
      // The parse error is reported below, without quoting the file's content.
    }
    throw new UnusableKeyException("a wallet is a JSON object, this is not");
  }

  private static byte[] encode(JsonObject json) {
    return new JacksonCodec().toString(json).getBytes(StandardCharsets.UTF_8);
  }
}
