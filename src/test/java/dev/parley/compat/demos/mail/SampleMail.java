package dev.parley.compat.demos.mail;

import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;

/// The mail of Demos in a sample data directory: one letter that waits for its recipient.
public final class SampleMail {

  public static final String LETTER = "see you at the river";

  private SampleMail() {}

  public static void write(Vertx vertx, Path data) {
    try (TestMail mail = new TestMail(vertx, TestMail.options(data))) {
      mail.post(TestMail.letter("ann", "bob", "hash", LETTER), true);
    }
  }

  public static List<String> read(Vertx vertx, Path data) {
    try (TestMail mail = new TestMail(vertx, TestMail.options(data))) {
      return mail.waiting("bob");
    }
  }
}
