package dev.parley.node;

import dev.parley.demos.mail.MailOptions;
import dev.parley.demos.server.l2ps.L2psServerOptions;
import dev.parley.demos.server.signaling.SignalingServerOptions;
import java.time.Duration;

/**
 * Options of the servers for Demos clients, which run if the node has their roles.
 *
 * @param signaling the signaling server, with {@link NodeRole#DEMOS_SIGNALING}
 * @param l2ps the L2PS messaging server, with {@link NodeRole#DEMOS_L2PS}
 * @param keeping limits of the messages that both store
 */
public record DemosServerOptions(
    SignalingServerOptions signaling, L2psServerOptions l2ps, MailRetention keeping) {

  /**
   * What both servers store, as in {@link MailOptions}.
   *
   * @param letters how long messages are kept, delivered or not
   * @param log how long the audit log is kept; zero for ever
   */
  public record MailRetention(
      Duration letters, Duration log, int boxLimit, int conversationLimit, int nameLimit) {

    public static final MailRetention DEFAULT =
        new MailRetention(
            MailOptions.DEFAULT_KEEP_LETTERS,
            MailOptions.DEFAULT_KEEP_LOG,
            MailOptions.DEFAULT_BOX_LIMIT,
            MailOptions.DEFAULT_CONVERSATION_LIMIT,
            MailOptions.DEFAULT_NAME_LIMIT);

    MailOptions in(MailOptions mail) {
      return mail.withTimes(letters, log).withLimits(boxLimit, conversationLimit, nameLimit);
    }
  }

  public static final DemosServerOptions DEFAULT =
      new DemosServerOptions(
          SignalingServerOptions.DEFAULT, L2psServerOptions.DEFAULT, MailRetention.DEFAULT);

  public DemosServerOptions withSignaling(SignalingServerOptions signaling) {
    return new DemosServerOptions(signaling, l2ps, keeping);
  }

  public DemosServerOptions withL2ps(L2psServerOptions l2ps) {
    return new DemosServerOptions(signaling, l2ps, keeping);
  }
}
