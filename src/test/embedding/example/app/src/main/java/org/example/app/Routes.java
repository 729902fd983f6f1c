package org.example.app;

import dev.parley.client.Recipient;
import dev.parley.host.ChatHost;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.CookieSameSite;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.handler.StaticHandler;
import io.vertx.ext.web.sstore.LocalSessionStore;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.example.app.Pages.Link;
import org.example.app.School.SchoolClass;
import org.example.app.School.User;

/// The portal's HTTP routes. They run on an event loop, so nothing here blocks.
record Routes(ChatHost host, Logins logins) {

  private static final URI CHAT = URI.create("/chat/");

  Router router(Vertx vertx) {
    Router router = Router.router(vertx);
    // Without this, vertx-web logs a stack trace for each request with an invalid path.
    router.errorHandler(400, context -> context.response().setStatusCode(400).end());
    router.get("/static/*").handler(StaticHandler.create("static"));

    // Behind HTTPS, add setCookieSecureFlag(true).
    SessionHandler sessions =
        SessionHandler.create(LocalSessionStore.create(vertx))
            .setLazySession(true)
            .setCookieHttpOnlyFlag(true)
            .setCookieSameSite(CookieSameSite.LAX);
    router.route().handler(sessions);

    // The chat comes after the sessions, and before the BodyHandler: it reads its own requests.
    router
        .route("/chat/*")
        .subRouter(
            host.router(
                context -> Future.succeededFuture(userId(context)), "/login", "/static/chat.css"));

    router.post().handler(BodyHandler.create(false).setBodyLimit(16_384));
    router.post().handler(Routes::rejectCrossOrigin);
    router.get("/login").handler(context -> sendHtml(context, Pages.login("")));
    router.post("/login").handler(this::logIn);
    router.post("/logout").handler(this::logOut);
    router.get("/").handler(loggedIn(this::sendHome));
    router.get("/unread").handler(loggedIn(this::sendUnread));
    router.post("/notices").handler(loggedIn(this::postNotice));
    return router;
  }

  /// Returns the id of the logged-in user, or null. The chat needs to know nothing else.
  private String userId(RoutingContext context) {
    return logins.userId(context);
  }

  private Handler<RoutingContext> loggedIn(BiConsumer<RoutingContext, User> handler) {
    return context ->
        School.user(userId(context))
            .ifPresentOrElse(
                user -> handler.accept(context, user), () -> context.redirect("/login"));
  }

  /// Protects the forms against CSRF by the browser's Fetch Metadata.
  private static void rejectCrossOrigin(RoutingContext context) {
    String site = context.request().getHeader("Sec-Fetch-Site");
    if (site == null || site.equals("same-origin")) {
      context.next();
    } else {
      context.response().setStatusCode(403).end("This form belongs to another site.");
    }
  }

  private void logIn(RoutingContext context) {
    Optional<User> user = School.authenticate(field(context, "user"), field(context, "password"));
    if (user.isEmpty()) {
      context.response().setStatusCode(403);
      sendHtml(context, Pages.login("Wrong user or password."));
      return;
    }
    logins.logIn(context, user.get().id());
    context.redirect("/");
  }

  /// Ends the login, and with it the user's access to the chat.
  private void logOut(RoutingContext context) {
    logins.logOut(context);
    context.redirect("/login");
  }

  private void sendHome(RoutingContext context, User user) {
    List<Link> classes =
        School.classesOf(user).stream()
            .map(course -> new Link(course.title(), host.view(CHAT, host.group(course.id()))))
            .toList();
    List<Link> teachers =
        School.teachers().stream()
            .filter(teacher -> !teacher.equals(user))
            .map(teacher -> new Link(teacher.name(), host.view(CHAT, dialogWith(teacher))))
            .toList();
    sendHtml(context, Pages.home(user, classes, teachers));
  }

  private Recipient dialogWith(User user) {
    return new Recipient.Peer(host.address(user.id()));
  }

  private void sendUnread(RoutingContext context, User user) {
    context.response().putHeader("Cache-Control", "no-store");
    host.unread(user.id()).onSuccess(context::json).onFailure(context::fail);
  }

  /// Posts a notice to a class, as its teacher.
  private void postNotice(RoutingContext context, User user) {
    String text = field(context, "text").strip();
    Optional<SchoolClass> course =
        School.taughtBy(user).stream()
            .filter(taught -> taught.id().equals(field(context, "class")))
            .findAny();
    if (course.isEmpty()) {
      context.response().setStatusCode(403).end("Only its teacher can post to a class.");
    } else if (text.isEmpty() || text.length() > Pages.NOTICE_LENGTH) {
      context.response().setStatusCode(400).end("The notice is empty or too long.");
    } else {
      host.chatAs(user.id())
          .compose(chat -> chat.send(host.group(course.get().id()), text).eventually(chat::close))
          .onSuccess(sent -> context.redirect("/"))
          .onFailure(context::fail);
    }
  }

  private static String field(RoutingContext context, String name) {
    return Optional.ofNullable(context.request().getFormAttribute(name)).orElse("");
  }

  private static void sendHtml(RoutingContext context, String html) {
    context
        .response()
        .putHeader("Content-Type", "text/html; charset=utf-8")
        .putHeader("Cache-Control", "no-store")
        // Any script of this origin can fetch the user's chat keys, so inline scripts are blocked.
        .putHeader("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'")
        .end(html);
  }
}
