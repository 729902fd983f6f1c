package dev.parley.client.network;

import dev.parley.client.ApiException;
import dev.parley.client.Change;
import dev.parley.client.ParleyClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLink.Form;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.Term;
import dev.parley.protocol.Terms;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes links. Their secrets derive from the user's key, so the user can see them again. */
final class LinkMaker {

  /** The hosts that mean another machine on each machine. */
  private static final Pattern LOCAL =
      Pattern.compile("(?i)localhost|127(\\.\\d+){3}|0\\.0\\.0\\.0|\\[[0:]+1?]");

  private final ParleyClient client;
  private final Lists lists;

  LinkMaker(ParleyClient client, Lists lists) {
    this.client = client;
    this.lists = lists;
  }

  Future<NewLink> forPerson(LinkOptions options) {
    return lists
        .requireNetwork()
        .compose(
            network ->
                network.root().equals(client.address())
                    ? intoNetwork(network, Form.NETWORK, network.id(), options)
                    : intoNetwork(network, Form.PERSON, client.address(), options));
  }

  Future<NewLink> forNetwork(LinkOptions options) {
    return lists
        .requireNetwork()
        .compose(network -> intoNetwork(network, Form.NETWORK, network.id(), options));
  }

  private Future<NewLink> intoNetwork(Network network, Form form, Bytes to, LinkOptions options) {
    NewLink made = derive(network, form, to, options);
    return addToRoster(network, made, null).map(made);
  }

  /** A link for the owner of a key that is out. */
  Future<NewLink> replacing(Network network, Address old) {
    NewLink made =
        network.root().equals(client.address())
            ? derive(network, Form.NETWORK, network.id(), LinkOptions.PERSON)
            : derive(network, Form.PERSON, client.address(), LinkOptions.PERSON);
    return add(network.id(), made, terms(made).with(Term.REPLACES, old)).map(made);
  }

  Future<NewLink> forNode(LinkOptions options) {
    return lists
        .requireNetwork()
        .compose(
            network -> {
              NewLink made = derive(network, Form.NETWORK, network.id(), options);
              return add(network.id(), made, terms(made).with(Term.FOR_NODES)).map(made);
            });
  }

  Future<NewLink> forGroup(Hash group, LinkOptions options) {
    return lists
        .network()
        .compose(
            network -> {
              NewLink made = derive(network.orElse(null), Form.GROUP, group, options);
              return add(group, made, terms(made))
                  .compose(
                      added ->
                          network.isEmpty()
                              ? Future.succeededFuture(made)
                              : openToNewcomers(network.get(), group, made));
            });
  }

  private Future<NewLink> openToNewcomers(Network network, Hash group, NewLink made) {
    return addToRoster(network, made, group)
        .map(made)
        .recover(
            failure -> {
              if (failure instanceof ApiException refusal && refusal.code().equals("not_admin")) {
                return Future.succeededFuture(
                    new NewLink(made.link(), made.expires(), made.uses(), true));
              }
              // The user gets no link, so none must be left in the group.
              return client
                  .groups()
                  .sender()
                  .send(group, Change.remove(address(made), Role.INVITATION))
                  .transform(revoked -> Future.failedFuture(failure));
            });
  }

  /**
   * An admin signs the add; another member asks the node to.
   *
   * @param group null unless the link leads to one
   */
  private Future<?> addToRoster(Network network, NewLink made, Hash group) {
    if (network.isAdmin()) {
      Terms terms = terms(made);
      return add(network.id(), made, group == null ? terms : terms.with(Term.GROUP, group));
    }
    JsonObject body = new JsonObject().put("address", address(made).toString());
    body.put("expires", made.expires()).put("uses", made.uses());
    if (group != null) {
      body.put("group", group.toHex());
    }
    return client.requests().query("/network/invitations", body, json -> json);
  }

  private Future<?> add(Hash chat, NewLink made, Terms terms) {
    return client.groups().sender().send(chat, Change.invite(address(made), terms));
  }

  private static Terms terms(NewLink made) {
    return Terms.NONE.with(Term.EXPIRES, made.expires()).with(Term.USES, made.uses());
  }

  private static Address address(NewLink made) {
    return made.link().key().address();
  }

  /** No two links of a client expire in the same millisecond, since they would be one link. */
  private NewLink derive(Network network, Form form, Bytes to, LinkOptions options) {
    long expires = client.requests().nextTs() + options.lifetime().toMillis();
    return new NewLink(derive(network, form, to, expires), expires, options.uses(), false);
  }

  private JoinLink derive(Network network, Form form, Bytes to, long expires) {
    return JoinLink.derive(publicUrl(network), form, to, client.requests().key(), expires);
  }

  /**
   * The link with its secret; empty unless this user's key has derived it.
   *
   * @param network null at a node that is not private
   */
  Optional<JoinLink> recover(Network network, Link link) {
    if (!link.maker().equals(client.address())) {
      return Optional.empty();
    }
    Hash group = link.group() == null ? link.chat() : link.group();
    return Stream.of(
            derive(network, Form.GROUP, group, link.expires()),
            derive(network, Form.PERSON, client.address(), link.expires()),
            derive(network, Form.NETWORK, link.chat(), link.expires()))
        .filter(candidate -> candidate.key().address().equals(link.address()))
        .findFirst();
  }

  /**
   * The URL for a link. The client's own comes first, since the page at that URL can read the
   * secret. Only if it works on this machine alone, the node is asked for a public one.
   */
  private URI publicUrl(Network network) {
    Stream<URI> published =
        Stream.ofNullable(network)
            .flatMap(known -> known.nodes().stream())
            .sorted(Comparator.comparing(node -> !node.isThis()))
            .map(NetworkNode::url)
            .filter(Objects::nonNull);
    return Stream.concat(client.urls().stream(), published)
        .filter(url -> !LOCAL.matcher(url.getHost()).matches())
        .findFirst()
        .orElse(client.urls().get(0));
  }
}
