package dev.parley.compat.demos;

import static java.util.Objects.requireNonNull;

import dev.parley.compat.demos.mail.Mail;
import dev.parley.compat.demos.mail.MailOptions;
import dev.parley.node.config.Extension;
import dev.parley.node.config.ExtensionProvider;
import dev.parley.node.config.Settings;
import dev.parley.node.store.db.Repair;
import dev.parley.node.store.db.StoreOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Adds the roles and settings of the Demos servers to a node, and repairs their mail store.
public final class DemosProvider implements ExtensionProvider {

  static final String SIGNALING = "demos-signaling";
  static final String L2PS = "demos-l2ps";

  @Override
  public List<String> roles() {
    return List.of(SIGNALING, L2PS);
  }

  @Override
  public Optional<Extension> read(Settings settings, List<String> roles) {
    DemosServerOptions both = DemosSettings.read(settings);
    boolean signaling = roles.contains(SIGNALING);
    boolean l2ps = roles.contains(L2PS);
    if (l2ps && requireNonNull(both.l2ps()).networks().isEmpty()) {
      throw settings.wrong("demos.l2ps.networks", "must name a network for the role " + L2PS);
    }
    if (!signaling) {
      settings.ignore("add \"" + SIGNALING + "\" to roles", "demos.signaling.");
    }
    if (!l2ps) {
      settings.ignore("add \"" + L2PS + "\" to roles", "demos.l2ps.");
    }
    if (!signaling && !l2ps) {
      settings.ignore("it has no role of Demos; see /docs/run/demos", "demos.mail.");
      return Optional.empty();
    }
    return Optional.of(
        both.withSignaling(signaling ? both.signaling() : null)
            .withL2ps(l2ps ? both.l2ps() : null));
  }

  @Override
  public void repair(Path data, boolean always, Consumer<String> out) {
    Path mail = MailOptions.directory(data);
    if (Repair.isPossible(mail)) {
      Mail.repair(StoreOptions.at(mail), always, out);
    }
  }

  @Override
  public void acceptLoss(Path data) {
    Path mail = MailOptions.directory(data);
    if (Repair.isPossible(mail)) {
      Repair.acceptLoss(mail);
    }
  }
}
