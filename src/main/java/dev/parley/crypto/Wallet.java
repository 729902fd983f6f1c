package dev.parley.crypto;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.base.SecretFile;
import dev.parley.base.failure.FailureText;
import dev.parley.base.secp256k1.Secp256k1;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.WalletFile;
import org.web3j.crypto.exception.CipherException;
import org.web3j.utils.Numeric;

/// A user's key in a file encrypted with a passphrase: Web3 Secret Storage version 3, the format of
/// Ethereum wallets. The cryptography is web3j's. This class validates a file first, because web3j
/// accepts any cost and length.
public final class Wallet {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final int MAX_FILE_LENGTH = 16 * 1024;
  private static final int MAX_SALT_LENGTH = 256;
  private static final int IV_LENGTH = 16;
  private static final int DERIVED_KEY_LENGTH = 32;
  private static final int MAX_PBKDF2_ITERATIONS = 5_000_000;

  /// The parameter r of scrypt in the wallets that web3j creates.
  private static final int BLOCK_SIZE = 8;

  /// The memory that scrypt takes for each of its n * r blocks.
  private static final int BLOCK_BYTES = 128;

  /// Limits n * r, and so the memory, to that of the standard cost: 256 MiB.
  private static final long MAX_SCRYPT_BLOCKS = 1 << 21;

  /// Limits n * r * p, and so the time, to twice that of the standard cost.
  private static final long MAX_SCRYPT_WORK = 1 << 22;

  /// The scrypt cost of trying a passphrase, for attackers and the owner alike.
  public enum Cost {
    /// Key derivation takes about a second, and 256 MiB of memory.
    STANDARD(1 << 18, 1),
    /// About a tenth of the standard time, and 4 MiB of memory: for small machines and tests.
    LIGHT(1 << 12, 6);

    private final int n;
    private final int p;

    Cost(int n, int p) {
      this.n = n;
      this.p = p;
    }
  }

  private Wallet() {}

  /// Writes `key` into a new file that only its owner may read.
  ///
  /// @throws java.nio.file.FileAlreadyExistsException if the file exists
  public static void create(Path file, SigningKey key, char[] passphrase, Cost cost)
      throws IOException {
    SecretFile.create(file, encrypt(key, passphrase, cost.n, cost.p));
  }

  /// Returns the JSON of a wallet with the scrypt parameters n and p.
  static byte[] encrypt(SigningKey key, char[] passphrase, int n, int p) {
    try {
      return JSON.writeValueAsBytes(
          withHeapFor(
              (long) n * BLOCK_SIZE,
              () ->
                  org.web3j.crypto.Wallet.create(
                      new String(passphrase), ECKeyPair.create(key.privateKey()), n, p)));
    } catch (CipherException | IOException e) {
      throw new IllegalStateException("cannot encrypt the key", e);
    }
  }

  /// Returns the key in the JSON of a wallet, including one written by another program.
  ///
  /// @throws UnusableKeyException if the passphrase is wrong, or the JSON is not a wallet that can
  ///   be opened safely
  public static SigningKey decrypt(byte[] json, char[] passphrase) {
    JsonNode wallet = parse(json);
    JsonNode crypto = wallet.path(wallet.has("Crypto") ? "Crypto" : "crypto");
    if (wallet.path("version").asInt() != 3 || !crypto.isObject()) {
      throw new UnusableKeyException("not a wallet of version 3");
    }
    WalletFile file = new WalletFile();
    file.setVersion(3);
    file.setCrypto(readCrypto(crypto));
    try {
      long blocks =
          file.getCrypto().getKdfparams() instanceof WalletFile.ScryptKdfParams scrypt
              ? (long) scrypt.getN() * scrypt.getR()
              : 0;
      ECKeyPair pair =
          withHeapFor(blocks, () -> org.web3j.crypto.Wallet.decrypt(new String(passphrase), file));
      return SigningKey.of(
          Numeric.toBytesPadded(pair.getPrivateKey(), Secp256k1.PRIVATE_KEY_LENGTH));
    } catch (CipherException _) {
      throw new UnusableKeyException("wrong passphrase");
    }
  }

  private interface KeyDerivation<T> {
    T run() throws CipherException;
  }

  /// Runs scrypt, and explains a lack of memory. A heap that cannot suffice is rejected in advance,
  /// since filling it would also fail the application's other threads.
  private static <T> T withHeapFor(long blocks, KeyDerivation<T> scrypt) throws CipherException {
    long bytes = blocks * BLOCK_BYTES;
    if (bytes >= Runtime.getRuntime().maxMemory()) {
      throw heapTooSmall(bytes);
    }
    try {
      return scrypt.run();
    } catch (OutOfMemoryError _) {
      throw heapTooSmall(bytes);
    }
  }

  private static UnusableKeyException heapTooSmall(long bytes) {
    return new UnusableKeyException(
        "scrypt needs " + (bytes >> 20) + " MiB for a key file, and " + FailureText.heapTooSmall());
  }

  private static JsonNode parse(byte[] json) {
    if (json.length > MAX_FILE_LENGTH) {
      throw new UnusableKeyException("too large for a wallet");
    }
    try {
      return JSON.readTree(json);
    } catch (IOException _) {
      throw new UnusableKeyException("a wallet is a JSON object, this is not");
    }
  }

  /// Copies each validated field. Data binding would slow down the start of every command.
  private static WalletFile.Crypto readCrypto(JsonNode json) {
    WalletFile.CipherParams cipher = new WalletFile.CipherParams();
    cipher.setIv(hex(json.path("cipherparams"), "iv", IV_LENGTH));
    WalletFile.Crypto crypto = new WalletFile.Crypto();
    crypto.setCipher(require("aes-128-ctr", json, "cipher"));
    crypto.setCipherparams(cipher);
    crypto.setCiphertext(hex(json, "ciphertext", Secp256k1.PRIVATE_KEY_LENGTH));
    crypto.setMac(hex(json, "mac", Keccak256.LENGTH));
    crypto.setKdf(json.path("kdf").asText());
    JsonNode parameters = json.path("kdfparams");
    require(String.valueOf(DERIVED_KEY_LENGTH), parameters, "dklen");
    crypto.setKdfparams(
        switch (crypto.getKdf()) {
          case "scrypt" -> readScrypt(parameters);
          case "pbkdf2" -> readPbkdf2(parameters);
          default -> throw new UnusableKeyException("the wallet's kdf must be scrypt or pbkdf2");
        });
    return crypto;
  }

  private static WalletFile.Aes128CtrKdfParams readPbkdf2(JsonNode json) {
    WalletFile.Aes128CtrKdfParams pbkdf2 = new WalletFile.Aes128CtrKdfParams();
    pbkdf2.setPrf(require("hmac-sha256", json, "prf"));
    pbkdf2.setSalt(hex(json, "salt", -1));
    pbkdf2.setC(json.path("c").asInt());
    if (pbkdf2.getC() < 1 || pbkdf2.getC() > MAX_PBKDF2_ITERATIONS) {
      throw new UnusableKeyException("the wallet's pbkdf2 parameters are out of bounds");
    }
    return pbkdf2;
  }

  private static WalletFile.ScryptKdfParams readScrypt(JsonNode json) {
    WalletFile.ScryptKdfParams scrypt = new WalletFile.ScryptKdfParams();
    scrypt.setDklen(DERIVED_KEY_LENGTH);
    scrypt.setSalt(hex(json, "salt", -1));
    scrypt.setN(json.path("n").asInt());
    scrypt.setR(json.path("r").asInt());
    scrypt.setP(json.path("p").asInt());
    if (!isBoundedScrypt(scrypt.getN(), scrypt.getR(), scrypt.getP())) {
      throw new UnusableKeyException("the wallet's scrypt parameters are out of bounds");
    }
    return scrypt;
  }

  private static boolean isBoundedScrypt(int n, int r, int p) {
    long blocks = (long) n * r;
    boolean isDefined = n > 1 && Integer.bitCount(n) == 1 && r > 0 && p > 0;
    // RFC 7914 requires n < 2^(128 r / 8). Only the smallest block size can violate this.
    boolean isBlockTooSmall = r == 1 && n >= 1 << 16;
    return isDefined
        && !isBlockTooSmall
        && blocks <= MAX_SCRYPT_BLOCKS
        && p <= MAX_SCRYPT_WORK / blocks;
  }

  private static String require(String expected, JsonNode node, String field) {
    if (!expected.equals(node.path(field).asText())) {
      throw new UnusableKeyException("the wallet's " + field + " must be " + expected);
    }
    return expected;
  }

  /// A field of hex digits; a negative `length` allows any that is reasonable.
  private static String hex(JsonNode node, String field, int length) {
    String text = node.path(field).textValue();
    if (text == null) {
      throw new UnusableKeyException("the wallet's " + field + " must be a string");
    }
    int digits = text.length();
    if (length < 0 ? digits > 2 * MAX_SALT_LENGTH : digits != 2 * length) {
      throw new UnusableKeyException("the wallet's " + field + " has the wrong length");
    }
    if (digits % 2 != 0 || !text.chars().allMatch(HexFormat::isHexDigit)) {
      throw new UnusableKeyException("the wallet's " + field + " must be hex digits");
    }
    return text;
  }
}
