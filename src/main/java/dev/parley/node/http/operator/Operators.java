package dev.parley.node.http.operator;

import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import dev.parley.node.http.authentication.OneTimeCode;
import dev.parley.node.http.request.Credentials;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The operators that the node knows by itself, and the one-time code that appoints the first one.
/// A private node has no code: access control lets the admins of the network in as operators.
/// Thread-safe.
public final class Operators {

  /// The limit on wrong one-time codes per IP address, until the node restarts.
  static final int MAX_ATTEMPTS = 10;

  /// The limit on wrong one-time codes from all IP addresses, which keeps the chance of guessing at
  /// about 1 in 10^14.
  static final int MAX_ATTEMPTS_OF_ALL = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(Operators.class);

  private static final int MAX_FILE_BYTES = 4_096;

  private final OperatorOptions options;
  private final Set<Address> operators = new HashSet<>();
  private final Map<Object, Integer> attempts = new BoundedMap<>(MAX_ATTEMPTS_OF_ALL);
  private int attemptsOfAll;
  private @Nullable OneTimeCode code;

  private Operators(OperatorOptions options) {
    this.options = options;
    operators.addAll(options.named());
  }

  /// Loads the saved operator, or creates a code if there is none. Blocks on disk I/O.
  public static Operators load(OperatorOptions options) {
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

  /// Reads the operator file. As long as it exists, even if damaged, no new code is created.
  private static List<Address> read(Path file) {
    try {
      String text = new String(SecretFile.read(file, MAX_FILE_BYTES), StandardCharsets.UTF_8);
      return text.lines().map(Address::parse).toList();
    } catch (IOException | MalformedException e) {
      LOG.warn(
          "the operator cannot be read from {}: name the address in the setting `operators`, or"
              + " delete the file to get a new code: {}",
          file,
          e.getMessage());
      return List.of();
    }
  }

  public synchronized boolean contains(Address user) {
    return operators.contains(user);
  }

  /// Whether a request names an operator, and is signed for this node and not for a sibling.
  public boolean contains(Credentials request) {
    return !request.isForSibling() && contains(request.user());
  }

  /// Whether this is the key that commands derive from the node's data directory.
  public boolean isMachine(Address user) {
    return user.equals(options.machine());
  }

  /// The one-time code; null if there already is an operator.
  public synchronized @Nullable String code() {
    return code == null ? null : code.toString();
  }

  /// Whether the one-time operator code can still be redeemed.
  synchronized boolean isOpen() {
    return code != null && attemptsOfAll < MAX_ATTEMPTS_OF_ALL;
  }

  /// Consumes the code, so that nobody else can use it. Throws if it is wrong. [#save] or
  /// [#giveBack] must follow.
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
          String.format(
              Locale.ROOT,
              "this is not the code that the node printed when it started; you can try %d more %s",
              left,
              left == 1 ? "time" : "times"));
    }
    OneTimeCode redeemed = code;
    code = null;
    return redeemed;
  }

  /// Makes a user the operator permanently. Blocks on disk I/O, without a lock.
  void save(Address user) throws IOException {
    SecretFile.create(
        requireNonNull(options.file()), (user + "\n").getBytes(StandardCharsets.UTF_8));
    synchronized (this) {
      operators.add(user);
    }
    LOG.info("{} has entered the code and is the operator now", user);
  }

  /// Makes the code valid again, after saving the operator has failed.
  synchronized void giveBack(OneTimeCode redeemed) {
    code = redeemed;
  }

  private static HttpError taken() {
    return HttpError.because(
        ErrorCode.EXISTS,
        "this node accepts no operator code: ask its operator to add your address to the setting `operators`");
  }
}
