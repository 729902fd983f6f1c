package dev.parley.client.conversation;

import dev.parley.client.content.Content;
import dev.parley.protocol.Hash;
import java.util.Collection;
import java.util.List;

/// Decides which deletes of a text are in force.
///
/// @param id the id of the text
/// @param hlc its HLC timestamp
/// @param text that text or, if it is not stored, its author's next one
record Deletes(Hash id, long hlc, Posted text, ChatFacts facts) {

  static Deletes of(Posted text, ChatFacts facts) {
    return new Deletes(text.id(), text.hlc(), text, facts);
  }

  /// Returns the deletes that are authorized, and that no admin has undone.
  List<Posted> inForce(Collection<Posted> changes) {
    List<Posted> restores =
        ofType(Content.Type.RESTORE, changes).stream()
            .filter(restore -> isByAdmin(restore) || isByNetworkAdmin(restore))
            .toList();
    return ofType(Content.Type.DELETE, changes).stream()
        .filter(delete -> isInForce(delete, restores))
        .toList();
  }

  private List<Posted> ofType(Content.Type type, Collection<Posted> changes) {
    return changes.stream()
        .filter(change -> change.content().type() == type)
        .filter(change -> change.content().targets().contains(id))
        .filter(facts::counts)
        .toList();
  }

  private boolean isInForce(Posted delete, List<Posted> restores) {
    if (!delete.mayChange(text)) {
      return false;
    }
    return facts.people().chain(text.author()).contains(delete.author())
        || isByAdmin(delete)
            && !facts.wasRetired().test(delete.author(), hlc)
            && restores.stream().noneMatch(restore -> undoes(restore, delete));
  }

  /// Whether a change is by somebody who was an admin then. Backdating it to before the text gains
  /// nothing, so a former admin has no power over what was written after his term.
  private boolean isByAdmin(Posted change) {
    return facts.wasAdmin(change.author(), Math.max(change.hlc(), hlc));
  }

  /// Whether a restore in a listed group is by an admin of the network. The node can appoint the
  /// group's own admins.
  private boolean isByNetworkAdmin(Posted restore) {
    return facts.group() != null
        && facts.group().requireGroup().isListed()
        && facts.roster().wasAdmin().test(restore.author(), Math.max(restore.hlc(), hlc));
  }

  /// A restore undoes a delete that may be a thief's, since its key is no longer an admin's. A key
  /// does not undo its own delete, or a thief's restore would take effect at the lock-out.
  private boolean undoes(Posted restore, Posted delete) {
    boolean isCopy = delete.content() instanceof Content.Delete it && it.isCopy();
    boolean isOut =
        facts.wasRetired().test(delete.author(), Long.MAX_VALUE) || facts.isPurged(delete);
    return delete.hlc() < restore.hlc()
        && (isCopy
            || (isOut || isByNetworkAdmin(restore)) && !restore.author().equals(delete.author())
            || !facts.wasAdmin(delete.author(), Math.max(restore.hlc(), hlc)));
  }
}
