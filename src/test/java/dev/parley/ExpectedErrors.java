package dev.parley;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Allows a test, or all tests of a class, to log certain errors. Any other ERROR fails the test.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface ExpectedErrors {

  /// An error is allowed if its message or its stack trace contains one of these texts.
  String[] value();
}
