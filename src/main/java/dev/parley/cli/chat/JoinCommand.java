package dev.parley.cli.chat;

import dev.parley.cli.link.LinkFormat;
import dev.parley.client.IdentityBlob;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.network.LinkPreview;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.network.LinkRefusedException.Reason;
import dev.parley.crypto.JoinLink;
import dev.parley.shell.Argument;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.Command;
import dev.parley.shell.Failure;
import dev.parley.shell.Printable;
import java.net.URI;
import java.util.Optional;

/** {@code parley chat join}: joins a group or a private network by a link. */
final class JoinCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<String> text =
      parameter("LINK", String.class, "The link, in quotes. `-` reads it from standard input.");
  private final Argument<String> name =
      option("--name", "NAME", String.class, "What others see as your name.");
  private final Argument<Boolean> look = flag("--look", "Only show where the link leads.");

  JoinCommand(ChatCommand chat) {
    super(
        "Join a group or a private network by a link.",
        "Without --node, it uses the node that the link names.");
    this.chat = chat;
  }

  @Override
  public void run() {
    JoinLink link = JoinLink.parse(textOrInput(text.get()));
    if (name.get() != null) {
      // A bad name must fail before the link is used up.
      IdentityBlob.EMPTY.withName(name.get());
    }
    try (BlockingClient node =
        look.get() ? chat.openAnonymously(link.node()) : chat.open(link.node())) {
      if (look.get()) {
        LinkPreview preview = node.await(node.chat().links().look(link));
        print(preview, "This link leads to ");
        return;
      }
      LinkPreview joined = join(node, link);
      print(joined, "You joined ");
      publishIdentity(node, joined);
      if (!chat.json()) {
        advise(link, joined, node.client().urls().get(0));
      }
    }
  }

  /** A user who repeats the command has used the link up, and must not go and ask for another. */
  private static LinkPreview join(BlockingClient node, JoinLink link) {
    try {
      return node.await(node.chat().links().join(link));
    } catch (LinkRefusedException refused) {
      if (refused.reason() == Reason.USED_UP
          && link.form() != JoinLink.Form.GROUP
          && node.await(node.chat().network().find().map(Optional::isPresent).otherwise(false))) {
        throw new Failure(
            "This link has been used up, but you are in the network already.", refused);
      }
      throw refused;
    }
  }

  private void print(LinkPreview preview, String start) {
    if (chat.json()) {
      out().println(Printable.json(LinkFormat.json(preview)));
    } else {
      out()
          .println(
              start
                  + LinkFormat.destination(preview)
                  + (preview.forNodes() ? ", for a node." : "."));
      if (preview.inviter() != null) {
        out().println("The link is from " + Printable.of(preview.inviter().toString()) + '.');
      }
    }
    out().flush();
  }

  /** Until then nobody can encrypt for the user. A network may have purged the old identity. */
  private void publishIdentity(BlockingClient node, LinkPreview joined) {
    OwnKeys keys = node.encrypted().keys();
    KeyStatus status = node.await(joined.network() == null ? keys.check() : keys.restore());
    if (name.get() != null) {
      node.await(node.encrypted().setName(name.get()));
    }
    if (!(status instanceof KeyStatus.Ready)) {
      err().println(EncryptionFormat.of(status));
    }
  }

  private void advise(JoinLink link, LinkPreview joined, URI node) {
    String command = "parley chat --node " + node.toString().replaceFirst("/$", "");
    err().println("To chat: " + command);
    LinkFormat.chat(link, joined)
        .ifPresent(
            to -> err().println("To write from a script: " + command + " send " + to + " TEXT"));
  }
}
