package dev.parley.compat.demos.client;

import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sends a frame that may get no response, followed by a fence: a key request for a nonexistent id,
/// which always gets one. The server processes frames in order, so the fence's response shows that
/// the frame was handled. For servers that reorder, late responses are awaited briefly.
final class FencedCall implements DemosCall<SendResult> {

  private final List<String> frames;
  private final String recipient;
  private final String fence;
  private final boolean straggling;

  private boolean queued;
  private boolean acknowledged;
  private boolean fenced;
  private @Nullable DemosException refused;

  /// @param recipient the recipient; may be empty
  /// @param fence a random id: that of the message, and of the second request
  /// @param straggling whether a late response is likely
  FencedCall(String frame, String recipient, String fence, boolean straggling) {
    this.frames = List.of(frame, SignalingFrames.requestKey(fence));
    this.recipient = recipient;
    this.fence = fence;
    this.straggling = straggling;
  }

  @Override
  public List<String> frames() {
    return frames;
  }

  @Override
  public Part take(JsonObject frame) {
    if (isFence(frame)) {
      fenced = true;
    } else if (isNotice(frame)) {
      queued = true;
    } else if (isAcknowledgement(frame)) {
      acknowledged = true;
    } else if (DemosFrameReader.isError(frame)) {
      refused = DemosException.of(frame);
    } else {
      return Part.OTHERS;
    }
    return progress();
  }

  private Part progress() {
    boolean answered = queued || acknowledged || refused != null;
    if (fenced && (answered || !straggling)) {
      return Part.LAST;
    }
    return fenced ? Part.SETTLE : Part.MORE;
  }

  private boolean isFence(JsonObject frame) {
    JsonObject payload = DemosFrameReader.payload(frame);
    return DemosFrameReader.isError(frame)
        ? DemosFrameReader.text(payload, "details").contains(fence)
        : DemosFrameReader.type(frame).equals("public_key_response")
            && DemosFrameReader.text(payload, "peerId").equals(fence);
  }

  private boolean isNotice(JsonObject frame) {
    return !recipient.isEmpty()
        && DemosFrameReader.type(frame).equals("message_queued")
        && DemosFrameReader.text(DemosFrameReader.payload(frame), "targetId").equals(recipient);
  }

  /// Whether a frame is the acknowledgement that some servers send for messages with an id.
  private boolean isAcknowledgement(JsonObject frame) {
    return DemosFrameReader.type(frame).equals("message_sent")
        && DemosFrameReader.text(DemosFrameReader.payload(frame), "messageId").equals(fence);
  }

  @Override
  public SendResult result() {
    if (refused != null) {
      throw refused;
    }
    return queued ? SendResult.QUEUED : SendResult.FORWARDED;
  }
}
