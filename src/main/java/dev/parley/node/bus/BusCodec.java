package dev.parley.node.bus;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import dev.parley.node.bus.confirm.ConfirmRequest;
import dev.parley.node.bus.events.EventPage;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.bus.files.FileBytes;
import dev.parley.node.bus.files.FileRequest;
import dev.parley.node.bus.files.FileState;
import dev.parley.node.bus.files.FileStats;
import dev.parley.node.bus.files.FileWanted;
import dev.parley.node.bus.network.MeshQuery;
import dev.parley.node.bus.network.NetworkQuery;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.bus.network.PeerCommand;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/// Passes immutable messages by reference within a process, and as CBOR between the processes of a
/// cluster.
public final class BusCodec<T> implements MessageCodec<T, T> {

  /// All event bus message types. A sealed interface includes its permitted records.
  public static final List<Class<?>> MESSAGES =
      List.of(
          Submission.class,
          Outcomes.class,
          Committed.class,
          EventQuery.class,
          EventQuery.Checked.class,
          EventQuery.Position.class,
          EventPage.class,
          LiveEvents.class,
          Query.class,
          Query.Arrivals.Page.class,
          Conditions.Changed.class,
          Compare.Answer.class,
          PeerClocks.class,
          SyncResponse.class,
          MessagesPage.class,
          ConversationsPage.class,
          Notification.Notices.class,
          MembersPage.class,
          GroupOpsPage.class,
          Invitation.Page.class,
          Invitation.Offer.class,
          ListedGroup.Page.class,
          ListedGroup.Maintenance.class,
          RosterSummary.class,
          RosterQuery.Ops.class,
          RosterStatus.Page.class,
          OptionalReply.Kind.class,
          OptionalReply.Profile.class,
          OptionalReply.File.class,
          LiveFile.Page.class,
          FilesChanged.class,
          FileRequest.class,
          FileBytes.class,
          FileState.class,
          FileStats.class,
          FileWanted.class,
          Storage.class,
          Storage.Groups.class,
          StoreStats.class,
          StoreCondition.class,
          RecoveryState.class,
          StoreCondition.CheckTables.class,
          Compaction.class,
          Compaction.Request.class,
          MeshQuery.class,
          ConfirmRequest.class,
          ConfirmRequest.Answer.class,
          NetworkQuery.class,
          NetworkState.class,
          PeerCommand.class,
          Warning.OfProcess.class);

  private final Class<T> type;

  BusCodec(Class<T> type) {
    this.type = type;
  }

  /// Registers a codec for each message, once per Vert.x instance, even if several nodes share it.
  public static void registerAll(EventBus bus) {
    MESSAGES.forEach(type -> register(bus, type));
  }

  /// Registers the codec of one message, or of all records of a sealed interface.
  public static <T> void register(EventBus bus, Class<T> type) {
    if (type.isSealed()) {
      Stream.of(type.getPermittedSubclasses()).forEach(permitted -> register(bus, permitted));
      return;
    }
    try {
      bus.registerDefaultCodec(type, new BusCodec<>(type));
    } catch (IllegalStateException alreadyRegistered) {
      // Another node in this Vert.x has already registered the same codec.
    }
  }

  @Override
  public void encodeToWire(Buffer buffer, T message) {
    try {
      byte[] encoded = Wire.MAPPER.writeValueAsBytes(message);
      buffer.appendInt(encoded.length).appendBytes(encoded);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public T decodeFromWire(int position, Buffer buffer) {
    int length = buffer.getInt(position);
    if (length < 0 || length > buffer.length() - position - 4) {
      throw new IllegalArgumentException("a message of the bus is truncated");
    }
    try {
      return Wire.MAPPER.readValue(buffer.getBytes(position + 4, position + 4 + length), type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public T transform(T message) {
    return message;
  }

  @Override
  public String name() {
    return type.getName();
  }

  @Override
  public byte systemCodecID() {
    return -1;
  }

  /// Lazy holder of the CBOR mapper, which only a cluster needs.
  private static final class Wire {

    static final ObjectMapper MAPPER = CBORMapper.builder().addModule(new ProtocolModule()).build();
  }
}
