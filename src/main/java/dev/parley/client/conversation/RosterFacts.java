package dev.parley.client.conversation;

import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.People;

/**
 * What the roster contributes to the rules of one group. Dialogs have none of it: an admin can
 * replace any key, and must gain no power over them.
 */
public record RosterFacts(Hash chat, People people, PurgeIndex purges) {

  static final RosterFacts NONE =
      new RosterFacts(Hash.of(new byte[Hash.LENGTH]), People.NONE, PurgeIndex.NONE);
}
