package dev.parley.client.store;

import dev.parley.client.Recipient;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Limits;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.codec.CborReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The locally stored metadata of a chat. Mutate it only within [ChatTable#update].
public final class StoredChat {

  public final Recipient recipient;
  public ChatKind kind;

  /// Whether the node lists the chat as accepted, or the user has written in it.
  public boolean isAccepted;

  /// Whether the node has said that the user has left the group, or was removed.
  public boolean isRemoved;

  /// The HLC timestamp up to which the user has read.
  public long readPosition;

  /// How far the peer of a dialog has read.
  public @Nullable ReadPosition peerRead;

  /// The newest HLC timestamp and the unread count, from the node's last conversation list.
  public long listedHlc;

  public int listedUnread;
  public boolean isListedUnreadCapped;

  /// The [#listedHlc] for which the preview was last fetched.
  public long previewedHlc;

  /// The HLC timestamp of the newest stored user-visible message.
  public long activity;

  /// The range of HLC timestamps that has been fully synced with the node. Both bounds are
  /// initially 0.
  public long completeFrom;

  public long completeTo;

  /// Whether the node listed nothing before [#completeFrom].
  public boolean hasBeginning;

  /// The HLC timestamp of the user's join of a group, if this device saw it in the future.
  private long futureJoin;

  /// When this device first saw the [#futureJoin], as an HLC timestamp.
  private long joinReceived;

  public StoredChat(Recipient recipient) {
    this.recipient = recipient;
    this.kind = recipient instanceof Recipient.Peer ? ChatKind.DM : ChatKind.GROUP;
  }

  /// Extends the fully synced range, unless the new range would leave a gap.
  public void addComplete(long from, long to) {
    if (completeTo == 0 || from <= completeTo) {
      completeFrom = completeTo == 0 ? from : Math.min(from, completeFrom);
      completeTo = Math.max(to, completeTo);
    }
  }

  /// Whether a signed time lies within the synced range, so that such a message would have been
  /// fetched had the node listed it.
  public boolean wouldHave(long ts) {
    long marginMs = hasBeginning ? 0 : Limits.MAX_HLC_DISTANCE_MS;
    return completeTo != 0 && Hlc.physicalMs(completeFrom) <= ts - marginMs;
  }

  /// Starts the synced range at the first stored message, since all later changes must be fetched
  /// from then on.
  public void addFirst(long hlc) {
    if (completeTo == 0) {
      addComplete(hlc, hlc);
    }
  }

  public void addActivity(List<StoredMessage> added) {
    activity =
        added.stream()
            .filter(StoredMessage::isShown)
            .mapToLong(one -> one.posted().hlc())
            .reduce(activity, Math::max);
  }

  /// Advances the peer's read position. It is monotonic, even if a node has lost read marks.
  public void addPeerRead(@Nullable ReadPosition read) {
    if (read != null && (peerRead == null || read.position() >= peerRead.position())) {
      peerRead = read;
    }
  }

  /// Records the receipt of a join that is dated in the future, unless it is already known.
  public void addFutureJoin(long joined, long nowMs) {
    if (joined != futureJoin) {
      futureJoin = joined;
      joinReceived = Hlc.of(nowMs, 0);
    }
  }

  /// Returns when the user's membership began, but no later than this device learned of it. A node
  /// with a fast clock dates an add after the texts that follow it.
  public long membershipStart(long joined) {
    return joined == futureJoin ? joinReceived : joined;
  }

  Bytes encode() {
    CborOutput out = new CborOutput(160).text(recipient.toString()).uint(kind.ordinal());
    out.bool(isAccepted).bool(isRemoved).uint(readPosition);
    out.uint(listedHlc).uint(listedUnread).bool(isListedUnreadCapped);
    out.uint(previewedHlc).uint(activity).uint(completeFrom).uint(completeTo).bool(hasBeginning);
    if (recipient instanceof Recipient.Group) {
      out.uint(futureJoin).uint(joinReceived);
    } else if (peerRead != null) {
      out.uint(peerRead.position()).uint(Math.max(0, peerRead.ts()));
    }
    return Bytes.of(out.toArray());
  }

  static StoredChat decode(Bytes content) {
    CborReader in = new CborReader(content.view());
    StoredChat chat = new StoredChat(Recipient.parse(in.text(content.length())));
    chat.kind = ChatKind.of(in.uint(255));
    chat.isAccepted = in.bool();
    chat.isRemoved = in.bool();
    chat.readPosition = in.uint();
    chat.listedHlc = in.uint();
    chat.listedUnread = in.uint(Integer.MAX_VALUE);
    chat.isListedUnreadCapped = in.bool();
    chat.previewedHlc = in.uint();
    chat.activity = in.uint();
    chat.completeFrom = in.uint();
    chat.completeTo = in.uint();
    chat.hasBeginning = in.bool();
    if (in.atEnd()) {
      return chat;
    } else if (chat.recipient instanceof Recipient.Group) {
      chat.futureJoin = in.uint();
      chat.joinReceived = in.uint();
    } else {
      chat.peerRead = new ReadPosition(in.uint(), in.uint());
    }
    return chat;
  }
}
