package dev.parley.crypto;

import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.web3j.crypto.Bip32ECKeyPair;
import org.web3j.crypto.MnemonicUtils;

/// Recovery words for a user's keys: BIP-39, with the BIP-44 path of Ethereum wallets.
public final class Mnemonic {

  private static final int PURPOSE = 44;
  private static final int ETHEREUM = 60;
  private static final int HARDENED = Bip32ECKeyPair.HARDENED_BIT;
  private static final int MAX_LENGTH = 1024;
  private static final Pattern WORD = Pattern.compile("\\p{L}+");

  private final String words;

  private Mnemonic(String words) {
    this.words = words;
  }

  /// Generates 12 words (128 random bits) or 24 words (256 bits).
  public static Mnemonic random(int count, SecureRandom random) {
    if (count != 12 && count != 24) {
      throw new UnusableKeyException("a mnemonic has 12 or 24 words");
    }
    byte[] entropy = new byte[count / 3 * 4];
    random.nextBytes(entropy);
    return of(entropy);
  }

  /// Encodes 16 or 32 bytes of entropy as a mnemonic.
  public static Mnemonic of(byte[] entropy) {
    if (entropy.length != 16 && entropy.length != 32) {
      throw new UnusableKeyException("a mnemonic stands for 16 or 32 bytes");
    }
    return new Mnemonic(MnemonicUtils.generateMnemonic(entropy));
  }

  /// Parses 12 or 24 English words; case, numbers and punctuation don't matter.
  ///
  /// @throws UnusableKeyException if a word is not in the list, or the checksum does not match
  public static Mnemonic parse(String text) {
    if (text.length() > MAX_LENGTH) {
      throw new UnusableKeyException("too long for a mnemonic");
    }
    String[] parts =
        WORD.matcher(text.toLowerCase(Locale.ROOT))
            .results()
            .map(MatchResult::group)
            .toArray(String[]::new);
    if (parts.length != 12 && parts.length != 24) {
      throw new UnusableKeyException("a mnemonic has 12 or 24 words, not " + parts.length);
    }
    for (int i = 0; i < parts.length; i++) {
      if (!MnemonicUtils.getWords().contains(parts[i])) {
        List<String> close = WordCorrections.of(parts[i]);
        String advice = close.isEmpty() ? "" : "; did you mean " + String.join(" or ", close) + "?";
        throw new UnusableKeyException(
            "word " + (i + 1) + " of the mnemonic is not in the list" + advice);
      }
    }
    String words = String.join(" ", parts);
    if (!MnemonicUtils.validateMnemonic(words)) {
      throw new UnusableKeyException(
          "the mnemonic's checksum does not match: a word is wrong or misplaced");
    }
    return new Mnemonic(words);
  }

  /// The words, separated by single spaces: the secret itself.
  public String words() {
    return words;
  }

  public byte[] entropy() {
    return MnemonicUtils.generateEntropy(words);
  }

  /// The key at `m/44'/60'/0'/0/index`, without a passphrase.
  public SigningKey key(int index) {
    return key(index, "");
  }

  /// The key at `m/44'/60'/0'/0/index` under BIP-39's optional passphrase.
  public SigningKey key(int index, String passphrase) {
    if (index < 0) {
      throw new UnusableKeyException("the index must not be negative");
    }
    String normalized = Normalizer.normalize(passphrase, Normalizer.Form.NFKD);
    byte[] seed = MnemonicUtils.generateSeed(words, normalized);
    int[] path = {PURPOSE | HARDENED, ETHEREUM | HARDENED, HARDENED, 0, index};
    Bip32ECKeyPair root = Bip32ECKeyPair.generateKeyPair(seed);
    byte[] padded = Bip32ECKeyPair.deriveKeyPair(root, path).getPrivateKeyBytes33();
    return SigningKey.of(Arrays.copyOfRange(padded, 1, padded.length));
  }

  /// Hides the words, so that a log never contains them.
  @Override
  public String toString() {
    return "Mnemonic";
  }
}
