package dev.parley.client.content;

import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;

/** Handles the {@link Directive} of a {@link Draft}, which is not part of the stable API. */
public final class Drafts {

  private Drafts() {}

  public static Directive directive(Draft draft) {
    return draft.directive();
  }

  public static Draft withDirective(Draft draft, Directive directive) {
    return new Draft(draft.text(), draft.type(), draft.control(), directive);
  }

  /** Encodes a delete. It is never encrypted, so that nodes and all later readers can apply it. */
  public static Draft erasure(Content.Delete delete) {
    ContentItems items = new ContentItems();
    if (delete.isCopy()) {
      items.addForwarded();
    }
    return new Draft(
        "", Content.Type.DELETE.number(), items.encode(), Directive.erases(delete.targets()));
  }

  /** Decodes a message with the directive {@code erases}, which is a delete whatever its type. */
  public static Draft ofErasure(Message erasure) {
    boolean isCopy = new ContentItems(erasure.control()).isForwarded();
    return new Content.Delete(erasure.directive().erases(), isCopy).toDraft();
  }
}
