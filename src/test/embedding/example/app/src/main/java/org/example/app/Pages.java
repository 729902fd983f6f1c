package org.example.app;

import static java.util.stream.Collectors.joining;

import java.net.URI;
import java.util.List;
import org.example.app.School.SchoolClass;
import org.example.app.School.User;

/// The portal's HTML. Every text passes through [#escape].
final class Pages {

  record Link(String text, URI url) {}

  static final int NOTICE_LENGTH = 500;

  private Pages() {}

  static String login(String error) {
    return page(
        """
        <form class="login" method="post" action="/login">
          <h1>%s</h1>
          <label>User <input name="user" autocomplete="username" autocapitalize="none" required></label>
          <label>Password <input name="password" type="password" required></label>
          <button>Log in</button>
          <p role="alert">%s</p>
        </form>
        """
            .formatted(escape(School.NAME), escape(error)));
  }

  static String home(User user, List<Link> classes, List<Link> teachers) {
    return page(
        """
        <header>
          <h1>%s</h1>
          <nav><a target="chat" href="/chat/">All chats <output id="unread" aria-label="Unread messages"></output></a></nav>
          <form method="post" action="/logout">%s <button>Log out</button></form>
        </header>
        <main>
          <aside>
            <section><h2>Classes</h2>%s</section>
            <section><h2>Teachers</h2>%s</section>
            %s
          </aside>
          <iframe id="chat" name="chat" title="Chat" src="/chat/"></iframe>
        </main>
        <script type="module" src="/static/unread.js"></script>
        """
            .formatted(
                escape(School.NAME),
                escape(user.name()),
                links(classes),
                links(teachers),
                School.taughtBy(user).stream().map(Pages::noticeForm).collect(joining())));
  }

  /// Returns links that open in the chat's frame.
  private static String links(List<Link> links) {
    return links.stream()
        .map(
            link ->
                "<a target=\"chat\" href=\"%s\">%s</a>"
                    .formatted(escape(link.url().toString()), escape(link.text())))
        .collect(joining());
  }

  private static String noticeForm(SchoolClass course) {
    return """
    <details>
      <summary>Post a notice to %s</summary>
      <form method="post" action="/notices">
        <input type="hidden" name="class" value="%s">
        <label>Notice <textarea name="text" maxlength="%s" required></textarea></label>
        <button>Post</button>
      </form>
    </details>
    """
        .formatted(escape(course.title()), escape(course.id()), NOTICE_LENGTH);
  }

  private static String page(String body) {
    return """
    <!doctype html>
    <html lang="en">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>%s</title>
    <link rel="icon" href="/static/icon.svg">
    <link rel="stylesheet" href="/static/portal.css">
    %s
    """
        .formatted(escape(School.NAME), body);
  }

  private static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }
}
