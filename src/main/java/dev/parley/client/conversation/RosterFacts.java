package dev.parley.client.conversation;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.People;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// What the roster contributes to the rules of one group. Dialogs have none of it: an admin can
/// replace any key, and must gain no power over them.
///
/// @param isStranger whether the group is listed, and the verified roster has never admitted a key
/// @param wasAdmin whether a key was an admin of the network at an HLC timestamp
public record RosterFacts(
    Hash chat,
    People people,
    PurgeIndex purges,
    Predicate<Address> isStranger,
    BiPredicate<Address, Long> wasAdmin) {

  static final RosterFacts NONE =
      new RosterFacts(
          Hash.of(new byte[Hash.LENGTH]),
          People.NONE,
          PurgeIndex.NONE,
          _ -> false,
          (_, _) -> false);
}
