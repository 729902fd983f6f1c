package dev.parley.client.content;

import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import java.util.List;

/// Handles the [Directive] of a [Draft], which is not part of the stable API.
public final class Drafts {

  /// The `erases` of a restore, which gives it the life cycle of a delete on the nodes.
  private static final List<Hash> NO_MESSAGE = List.of(Hash.of(new byte[Hash.LENGTH]));

  private Drafts() {}

  public static Directive directive(Draft draft) {
    return draft.directive();
  }

  public static Draft withDirective(Draft draft, Directive directive) {
    return new Draft(draft.text(), draft.type(), draft.control(), directive);
  }

  /// Encodes a delete. It is never encrypted, so that nodes and all later readers can apply it.
  public static Draft erasure(Content.Delete delete) {
    ContentItems items = new ContentItems();
    if (delete.isCopy()) {
      items.addForwarded();
    }
    return new Draft(
        "", Content.Type.DELETE.number(), items.encode(), Directive.erases(delete.targets()));
  }

  /// Decodes a message with the directive `erases`. One that names a message is a delete, whatever
  /// its type, since nodes obey it.
  public static Draft ofErasure(Message erasure) {
    if (erasure.type() == Content.Type.RESTORE.number()
        && erasure.directive().erases().equals(NO_MESSAGE)) {
      return new Draft("", erasure.type(), erasure.control(), Directive.NONE);
    }
    boolean isCopy = new ContentItems(erasure.control()).isForwarded();
    return new Content.Delete(erasure.directive().erases(), isCopy).toDraft();
  }
}
