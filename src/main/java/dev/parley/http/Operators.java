package dev.parley.http;

import dev.parley.base.BoundedMap;
import dev.parley.base.Malformed;
import dev.parley.base.SecretFile;
import dev.parley.protocol.Address;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows the users who may operate the node, and makes the first one an operator. Thread-safe. */
final class Operators {

  /** Wrong codes that one IP address may enter until the node is restarted. */
  static final int MAX_ATTEMPTS = 10;

  /** Wrong codes of all together. One in 10^14 nodes could be guessed. */
  static final int MAX_ATTEMPTS_OF_ALL = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(Operators.class);

  private static final int MAX_FILE_BYTES = 4_096;

  private final OperatorOptions options;
  private final Set<Address> operators = new HashSet<>();
  private final Map<Object, Integer> attempts = new BoundedMap<>(MAX_ATTEMPTS_OF_ALL);
  private int attemptsOfAll;
  private OneTimeCode code;

  private Operators(OperatorOptions options) {
    this.options = options;
    operators.addAll(options.named());
  }

  /** Reads who has entered the code before. Blocks on the disk. */
  static Operators load(OperatorOptions options) {
    Operators loaded = new Operators(options);
    if (options.named().isEmpty() && options.file() != null) {
      if (Files.exists(options.file())) {
        loaded.operators.addAll(read(options.file()));
      } else {
        loaded.code = OneTimeCode.random(new SecureRandom());
      }
    }
    if (options.machine() != null) {
      loaded.operators.add(options.machine());
    }
    return loaded;
  }

  /** While there is a file, nobody else can become the operator, even if it is damaged. */
  private static List<Address> read(Path file) {
    try {
      String text = new String(SecretFile.read(file, MAX_FILE_BYTES), StandardCharsets.UTF_8);
      return text.lines().map(Address::parse).toList();
    } catch (IOException | Malformed e) {
      LOG.warn(
          "the operator cannot be read from {}: name the address in the setting `operators`, or"
              + " delete the file to get a new code: {}",
          file,
          e.getMessage());
      return List.of();
    }
  }

  synchronized boolean contains(Address user) {
    return operators.contains(user);
  }

  /** The code that makes its first user the operator; null if there is one. */
  synchronized String code() {
    return code == null ? null : code.toString();
  }

  LogControl log() {
    return options.log();
  }

  /** Whether a code may be entered. */
  synchronized boolean isOpen() {
    return code != null && attemptsOfAll < MAX_ATTEMPTS_OF_ALL;
  }

  /**
   * Takes the code, so that nobody else can use it. Throws unless it is right. {@link #save} or
   * {@link #giveBack} must follow.
   */
  synchronized OneTimeCode redeem(String entered, Object ip) {
    if (code == null) {
      throw taken();
    }
    int tried = attempts.getOrDefault(ip, 0);
    if (tried >= MAX_ATTEMPTS || attemptsOfAll >= MAX_ATTEMPTS_OF_ALL) {
      throw HttpError.because(
          ErrorCode.WRONG_CODE,
          "too many wrong codes were entered: restart the node for a new one, or name your address"
              + " in its setting `operators`");
    }
    if (!code.matches(entered)) {
      attempts.put(ip, tried + 1);
      attemptsOfAll++;
      int left = MAX_ATTEMPTS - tried - 1;
      throw HttpError.because(
          ErrorCode.WRONG_CODE,
          "this is not the code that the node printed when it started; you can try %d more %s"
              .formatted(left, left == 1 ? "time" : "times"));
    }
    OneTimeCode redeemed = code;
    code = null;
    return redeemed;
  }

  /** Makes a user the operator for good. Blocks on the disk, without a lock. */
  void save(Address user) throws IOException {
    SecretFile.create(options.file(), (user + "\n").getBytes(StandardCharsets.UTF_8));
    synchronized (this) {
      operators.add(user);
    }
    LOG.info("{} has entered the code and is the operator now", user);
  }

  /** After a failure to save: the code can be used again. */
  synchronized void giveBack(OneTimeCode redeemed) {
    code = redeemed;
  }

  private static HttpError taken() {
    return HttpError.because(
        ErrorCode.EXISTS,
        "this node has an operator: ask for your address in its setting `operators`");
  }
}
