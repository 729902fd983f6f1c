package dev.parley.client.events;

import dev.parley.client.LiveEvent;
import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import org.jspecify.annotations.Nullable;

/// The records that implement [LiveEvent]. Some also carry the verified record.
public final class LiveEventRecords {

  private LiveEventRecords() {}

  public record NewMessageImpl(
      @Nullable String cursor, Recipient chat, boolean own, Message message)
      implements LiveEvent.NewMessage {}

  public record GroupChangeImpl(@Nullable String cursor, MemberOp op, @Nullable Role standing)
      implements LiveEvent.GroupChange {

    @Override
    public Hash chat() {
      return op.chat();
    }

    @Override
    public Address author() {
      return op.author();
    }

    @Override
    public boolean isOfNetwork() {
      return op.kind() == ChatKind.NETWORK;
    }
  }

  public record ReadPositionImpl(
      @Nullable String cursor, Recipient chat, Address reader, long position, long timeMs)
      implements LiveEvent.ReadPosition {}

  public record NewIdentityImpl(@Nullable String cursor, Identity identity)
      implements LiveEvent.NewIdentity {

    @Override
    public Address user() {
      return identity.author();
    }
  }

  public record TypingImpl(@Nullable String cursor, Recipient chat, Address author, long ts)
      implements LiveEvent.Typing {}

  public record ReadyImpl(@Nullable String cursor) implements LiveEvent.Ready {}

  public record CheckpointImpl(@Nullable String cursor) implements LiveEvent.Checkpoint {}

  public record ResyncImpl(@Nullable String cursor, String reason) implements LiveEvent.Resync {}

  public record InterruptedImpl(@Nullable String cursor, String reason)
      implements LiveEvent.Interrupted {}

  public record RejectedImpl(@Nullable String cursor, String type, String reason)
      implements LiveEvent.Rejected {}
}
