package dev.parley.client.content;

import dev.parley.protocol.records.Directive;

/** Reads and sets the {@link Directive} of a {@link Draft}, which is not part of the stable API. */
public final class Drafts {

  private Drafts() {}

  public static Directive directive(Draft draft) {
    return draft.directive();
  }

  public static Draft withDirective(Draft draft, Directive directive) {
    return new Draft(draft.text(), draft.type(), draft.control(), directive);
  }
}
