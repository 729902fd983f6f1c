package dev.parley.cli.bot;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.cli.chat.text.ListedGroupText;
import dev.parley.cli.shell.Printable;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Account;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.http.Retries;
import dev.parley.client.network.GroupListing;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.network.NewKey;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Joins a bot to its network and groups. Completed steps are skipped, so the same command line
/// restarts the bot, even while its node is down. The methods block.
final class Setup {

  private static final String DEFAULT_NAME = "Bot";
  private static final long APPROVAL_POLL_MS = 2_000;

  private final ChatClientImpl client;
  private final Document done;
  private final Secrets secrets;
  private final PrintWriter err;

  Setup(ChatClientImpl client, Document root, Secrets secrets, PrintWriter err) {
    this.secrets = secrets;
    this.client = client;
    this.done = root.child("setup");
    this.err = err;
  }

  private interface Step {
    void run() throws InterruptedException, IOException;
  }

  /// @param replaces whether the link may replace the bot's lost key
  /// @param name null to keep the bot's name
  void run(
      Account account,
      @Nullable JoinLink link,
      boolean replaces,
      @Nullable String name,
      List<String> groups)
      throws InterruptedException, IOException {
    String linkId = link == null ? done.child("link").text() : link.key().address().toString();
    once("link", linkId, () -> join(account, requireNonNull(link), replaces));
    once("profile", "of " + linkId, this::publishProfile);
    if (name != null) {
      once("name", name, () -> await(client.setName(name)));
    } else if (await(client.names(List.of(client.address()))).isEmpty()) {
      await(client.setName(formerName().orElse(DEFAULT_NAME)));
    }
    once("approval", "of " + linkId, this::awaitApproval);
    for (String title : groups) {
      once("group " + title, "of " + linkId, () -> joinListed(title));
    }
    if (replaces) {
      once("former groups", "of " + linkId, this::rejoinListed);
    }
  }

  /// Joins the listed groups that the bot was in when it lost its key.
  private void rejoinListed() {
    for (GroupListing group : await(client.network().listedGroups())) {
      if (group.wasMember() && group.state() == GroupListing.State.DUE) {
        secrets.noteChosen(new Recipient.Group(group.chat()));
        await(client.network().tryToJoinListed(group.chat()));
      }
    }
  }

  /// Returns the name of the key that the bot has replaced, if there is one.
  private Optional<String> formerName() {
    List<Address> former =
        await(client.encrypted().keyChanges()).all().stream()
            .filter(change -> client.address().equals(change.key()))
            .map(NewKey::old)
            .toList();
    return await(client.names(former)).values().stream().findFirst();
  }

  /// Runs a setup step, unless it has already completed with the same value.
  private void once(String name, String value, Step step) throws InterruptedException, IOException {
    if (!done.child(name).text().equals(value)) {
      step.run();
      done.child(name).set(value);
    }
  }

  private void join(Account account, JoinLink link, boolean replaces) throws IOException {
    try {
      await(replaces ? client.joinAsSuccessor(link) : client.join(link))
          .ifPresent(secrets::noteChosen);
    } catch (LinkRefusedException refused) {
      // Tolerates a used-up link if the bot is admitted, since an interrupted start may have
      // redeemed it.
      boolean isAdmitted = await(client.network().isWaiting().map(true).otherwise(false));
      if (refused.reason() != LinkRefusedException.Reason.USED_UP || !isAdmitted) {
        throw refused;
      }
      err.println(
          Printable.of(String.valueOf(refused.getMessage())) + " The bot starts without it.");
    }
    String url = client.encrypted().plain().urls().getFirst().toString();
    account.rememberNode(URI.create(url.replaceFirst("/$", "")));
  }

  private void publishProfile() {
    await(client.publishKey());
    await(client.markAsBot());
  }

  private void awaitApproval() throws InterruptedException {
    if (await(client.network().isWaiting())) {
      err.println("The bot has asked to join, and waits until an admin approves that.");
      err.flush();
      while (await(client.network().isWaiting().recover(Setup::waitsIfTemporary))) {
        Thread.sleep(APPROVAL_POLL_MS);
      }
    }
  }

  private static Future<Boolean> waitsIfTemporary(Throwable failure) {
    return Retries.isTemporary(failure)
        ? Future.succeededFuture(true)
        : Future.failedFuture(failure);
  }

  private void joinListed(String title) {
    List<GroupListing> all = await(client.network().listedGroups());
    GroupListing group;
    try {
      group = ListedGroupText.find(all, title);
    } catch (MalformedException e) {
      ListedGroupText.byTitle(all).forEach(one -> err.println(ListedGroupText.line(one)));
      throw e;
    }
    secrets.noteChosen(new Recipient.Group(group.chat()));
    if (group.state() != GroupListing.State.MEMBER) {
      await(client.network().joinListed(group.chat()));
    }
  }
}
