package dev.parley.protocol;

import java.util.Locale;

/// Selects conversations of an inbox.
public enum InboxFilter {
  ALL,
  /// Conversations in which the user has sent, read or changed something.
  ACCEPTED,
  /// Conversations that the user has not accepted: message requests.
  REQUESTS;

  private final String text = name().toLowerCase(Locale.ROOT);

  /// The name in a URL's query.
  @Override
  public String toString() {
    return text;
  }
}
