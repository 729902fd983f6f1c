package dev.parley.node.site;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// All settings with their defaults, from the comments of `conf/node.toml`. A comment belongs to
/// the settings below it, up to the next empty line; a comment without settings describes its
/// table.
public final class SettingsSection implements GeneratedSection {

  private static final Pattern TABLE = Pattern.compile("\\[([a-z0-9.]+)]");
  private static final Pattern SETTING = Pattern.compile("([a-z0-9_]+) = (.*)");

  private final StringBuilder markdown = new StringBuilder();
  private final List<String> comment = new ArrayList<>();
  private String table = "";

  @Override
  public String name() {
    return "settings";
  }

  @Override
  public String markdown() {
    String file = Resources.text("/docs/node.toml");
    // Skip the configuration file's header comment.
    file.substring(file.indexOf("\n\n") + 1).lines().forEach(this::add);
    endComment();
    return markdown.toString();
  }

  private void add(String line) {
    Matcher setting = SETTING.matcher(line);
    Matcher begin = TABLE.matcher(line);
    if (line.startsWith("#")) {
      comment.add(line.substring(1).strip());
    } else if (setting.matches()) {
      setting(table + setting.group(1), setting.group(2));
    } else {
      endComment();
      if (begin.matches()) {
        table = begin.group(1) + '.';
        markdown.append("## ").append(begin.group(1)).append("\n\n");
      }
    }
  }

  private void setting(String name, String value) {
    markdown
        .append(String.format(Locale.ROOT, "### `%s`\n\n", name))
        .append(
            String.format(
                Locale.ROOT, "Default `%s`, in the environment `%s`.\n\n", value, variable(name)));
  }

  private static String variable(String name) {
    return "PARLEY_" + name.replace('.', '_').toUpperCase(Locale.ROOT);
  }

  private void endComment() {
    if (!comment.isEmpty()) {
      markdown.append(String.join("\n", comment)).append("\n\n");
      comment.clear();
    }
  }
}
