package dev.parley.node.certificates;

import dev.parley.base.failure.FailureText;
import dev.parley.node.bus.Warning;
import java.nio.file.Path;

/// A failure to obtain a TLS certificate. The code classifies the cause; the message is for
/// operators.
final class CertificateFailure extends Exception {

  private final Warning.Code code;

  CertificateFailure(Warning.Code code, String message) {
    super(message);
    this.code = code;
  }

  /// @param action such as `read`
  static CertificateFailure ofFile(String action, Path file, Exception cause) {
    return new CertificateFailure(
        Warning.Code.CERTIFICATE_FILES,
        "cannot " + action + " " + file + ": " + FailureText.of(cause));
  }

  Warning.Code code() {
    return code;
  }

  Warning warning() {
    return new Warning(code, String.valueOf(getMessage()));
  }
}
