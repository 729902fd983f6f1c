package dev.parley.client.chat;

import dev.parley.client.MessagePage.Rejected;
import dev.parley.protocol.ReadPosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Implements [ChatPage].
public record ChatPageImpl(
    List<ChatMessage> all,
    List<Rejected> rejected,
    @Nullable String next,
    @Nullable ReadPosition peerRead,
    long readPosition,
    boolean hasAllChanges)
    implements ChatPage {

  public ChatPageImpl {
    all = List.copyOf(all);
    rejected = List.copyOf(rejected);
  }
}
