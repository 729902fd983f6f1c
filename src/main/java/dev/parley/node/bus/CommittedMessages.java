package dev.parley.node.bus;

import dev.parley.base.Stable;
import dev.parley.protocol.SignedMessage;
import java.util.List;

/** The body of the event-bus message that a node publishes after each commit. */
@Stable
public interface CommittedMessages {

  /** Returns the messages of the commit; empty if it had only other kinds of records. */
  List<SignedMessage> messages();
}
