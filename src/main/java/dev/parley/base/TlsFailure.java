package dev.parley.base;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Says in plain words why a client has refused the certificate of a server.
public final class TlsFailure {

  private TlsFailure() {}

  /// Explains a TLS failure; empty if it is not about the certificate.
  public static Optional<String> explain(Throwable failure) {
    if (cause(failure, CertificateExpiredException.class) != null) {
      return Optional.of("the server's certificate has expired, by the clock of this machine");
    }
    if (cause(failure, CertificateNotYetValidException.class) != null) {
      return Optional.of("the server's certificate is not valid yet, by the clock of this machine");
    }
    if (cause(failure, CertPathBuilderException.class) != null) {
      return Optional.of(
          "the server's certificate is not from an authority that this machine trusts");
    }
    Throwable refusal = cause(failure, CertPathValidatorException.class);
    refusal = refusal == null ? cause(failure, CertificateException.class) : refusal;
    return Optional.ofNullable(refusal)
        .map(found ->
            "the server's certificate was refused: "
                + printable(String.valueOf(found.getMessage())));
  }

  private static @Nullable Throwable cause(Throwable failure, Class<?> kind) {
    Throwable cause = failure;
    while (cause != null && !kind.isInstance(cause)) {
      cause = cause.getCause();
    }
    return cause;
  }

  /// Truncates and sanitizes an error message, which may quote an untrusted certificate.
  private static String printable(String text) {
    return String.format(Locale.ROOT, "%.200s", text)
        .replaceAll("\\P{Print}", "?")
        .replaceFirst("\\.$", "");
  }
}
