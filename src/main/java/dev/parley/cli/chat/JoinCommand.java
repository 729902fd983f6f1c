package dev.parley.cli.chat;

import dev.parley.base.MalformedException;
import dev.parley.base.failure.FailureText;
import dev.parley.cli.chat.text.ListedGroupText;
import dev.parley.cli.chat.text.Notices;
import dev.parley.cli.key.DefaultNode;
import dev.parley.cli.link.LinkFormat;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.client.chat.Account;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.network.GroupListing;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkPreview;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.network.LinkRefusedException.Reason;
import dev.parley.client.network.NetworkClient;
import dev.parley.crypto.JoinLink;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// `parley chat join`: joins a listed group, or follows a link.
final class JoinCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<String> text =
      parameter(
          "GROUP",
          String.class,
          "The title or id of a listed group, or a link in quotes.",
          "`-` reads it from standard input.");
  private final Argument<@Nullable String> name =
      option(
          "--name",
          "NAME",
          String.class,
          "What others see as your name. In a terminal, you are asked if you have none.");
  private final Argument<Boolean> look = flag("--look", "Only show where the link leads.");
  private final Argument<Boolean> replace =
      flag("--replace", "Accept a link that replaces your lost account. Use a new key file.");

  JoinCommand(ChatCommand chat) {
    super(
        "Join a listed group, or a group or a private network by a link.",
        "For a link, it uses the node that the link names, unless --node or PARLEY_NODE is given.",
        "It writes the node into the key file, so that later commands need no --node.");
    this.chat = chat;
  }

  @Override
  public void run() {
    String typed = textOrInput(text.get()).strip();
    if (ListedGroupText.isLink(typed)) {
      follow(JoinLink.parse(typed));
    } else if (look.get() || replace.get() || name.get() != null) {
      throw wrongUsage("--look, --replace and --name need a link");
    } else {
      joinListed(typed);
    }
  }

  private void joinListed(String typed) {
    try (BlockingClient node = chat.open()) {
      NetworkClient network = node.chat().network();
      GroupListing group = ListedGroupText.find(node.await(network.listedGroups()), typed);
      node.await(network.joinListed(group.chat()));
      GroupListing joined =
          ListedGroupText.find(node.await(network.listedGroups()), group.chat().toHex());
      chat.print(ChatJson.listed(joined), ListedGroupText.joined(joined));
      chat.autoJoin(node);
    }
  }

  private void follow(JoinLink link) {
    if (name.get() != null) {
      // Validates the name early, so that an invalid one does not waste the invite link.
      IdentityBlob.EMPTY.withName(name.get());
    }
    try (BlockingClient node =
        look.get() ? chat.openAnonymously(link.node()) : chat.open(link.node())) {
      if (look.get()) {
        LinkPreview preview = node.await(LinkClient.of(node.client()).look(link));
        print(preview, "This link leads to ", LinkFormat.json(preview));
        return;
      }
      if (name.get() != null && TakenNames.isTaken(node, name.get(), link)) {
        throw new Failure(TakenNames.MESSAGE);
      }
      LinkPreview joined = join(node, link);
      boolean isWaiting = joined.needsApproval() && node.await(node.chat().network().isWaiting());
      print(
          joined,
          isWaiting ? "You asked to join " : "You joined ",
          LinkFormat.json(joined).put("waiting", isWaiting));
      boolean isRemembered = remember(node);
      publishIdentity(node, link, joined, isWaiting);
      if (isWaiting) {
        err().println("An admin must approve that. `parley chat inbox` shows whether you are in.");
        return;
      }
      chat.autoJoin(node);
      if (!chat.json()) {
        advise(link, joined, url(node), isRemembered);
      }
    }
  }

  /// Joins by a link. If it is used up but the user is already a member, the error says so, since
  /// no new link is needed.
  private LinkPreview join(BlockingClient node, JoinLink link) {
    try {
      LinkClient links = node.chat().links();
      return node.await(replace.get() ? links.joinAsSuccessor(link) : links.join(link));
    } catch (LinkRefusedException refused) {
      if (refused.reason() == Reason.USED_UP
          && link.form() != JoinLink.Form.GROUP
          && node.await(node.chat().network().find().map(Optional::isPresent).otherwise(false))) {
        remember(node);
        throw new Failure(
            "This link has been used up, but you are in the network already.", refused);
      }
      throw refused;
    }
  }

  private static URI url(BlockingClient node) {
    return URI.create(node.client().urls().getFirst().toString().replaceFirst("/$", ""));
  }

  /// Saves the node in the key file. A write failure does not fail the command, since the link is
  /// already redeemed.
  private boolean remember(BlockingClient node) {
    Account account = chat.keyFile().account();
    URI url = url(node);
    Optional<URI> replaced = account.node().filter(before -> !before.equals(url));
    try {
      account.rememberNode(url);
    } catch (IOException e) {
      err().println("The key file could not remember the node: " + FailureText.of(e));
      return false;
    }
    replaced.ifPresent(
        before -> err().println("Your commands now use " + url + " instead of " + before + '.'));
    return true;
  }

  private void print(LinkPreview preview, String start, JsonObject json) {
    if (preview.replaces() != null) {
      err()
          .println(
              "This link replaces the account "
                  + Printable.of(preview.replaces().toString())
                  + ": it is only for its owner.");
    }
    if (chat.json()) {
      out().println(Printable.json(json));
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
  }

  /// Publishes the user's identity, without which nobody can encrypt for the user. The network may
  /// have purged an earlier one.
  private void publishIdentity(
      BlockingClient node, JoinLink link, LinkPreview joined, boolean isWaiting) {
    OwnKeys keys = node.encrypted().keys();
    KeyStatus status = node.await(joined.network() == null ? keys.check() : keys.restore());
    if (name.get() != null) {
      node.await(node.encrypted().setName(name.get()));
    } else if (terminal().isAttended() && !chat.json() && (isWaiting || !hasName(node))) {
      askForName(node, link);
    }
    if (!(status instanceof KeyStatus.Ready)) {
      err().println(Notices.of(status));
    }
  }

  private static boolean hasName(BlockingClient node) {
    return !node.await(node.encrypted().names(List.of(node.client().address()))).isEmpty();
  }

  /// Asks until the name is valid. An empty answer sets none.
  private void askForName(BlockingClient node, JoinLink link) {
    while (true) {
      err().print("Your name, as others see it: ");
      err().flush();
      String answer = terminal().readLine();
      if (answer == null || answer.isBlank()) {
        return;
      }
      try {
        IdentityBlob.EMPTY.withName(answer.strip());
      } catch (MalformedException e) {
        err().println(e.getMessage());
        continue;
      }
      if (TakenNames.isTaken(node, answer.strip(), link)) {
        err().println(TakenNames.MESSAGE);
        continue;
      }
      node.await(node.encrypted().setName(answer.strip()));
      return;
    }
  }

  private void advise(JoinLink link, LinkPreview joined, URI node, boolean isRemembered) {
    List<String> words = new ArrayList<>(List.of("parley", "chat"));
    words.addAll(chat.keyFile().options());
    if (!DefaultNode.inEnvironment(this).map(node::equals).orElse(isRemembered)) {
      words.addAll(List.of("--node", node.toString()));
    }
    String command = words.stream().map(JoinCommand::forShell).collect(Collectors.joining(" "));
    err().println("To chat: " + command);
    LinkFormat.chat(link, joined)
        .ifPresent(
            to -> err().println("To write from a script: " + command + " send " + to + " TEXT"));
  }

  private static String forShell(String word) {
    return word.matches("[\\w./:-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
