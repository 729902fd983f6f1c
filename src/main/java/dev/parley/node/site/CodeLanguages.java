package dev.parley.node.site;

import static java.util.Objects.requireNonNull;

import dev.parley.node.site.Article.Language;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;

/// Examples in several languages: code blocks in different languages that follow each other.
/// Readers choose one language for the whole page.
final class CodeLanguages {

  private static final Map<String, String> TITLES = Map.of("js", "JavaScript", "python", "Python");

  private final List<List<FencedCodeBlock>> examples = new ArrayList<>();
  private final Set<String> keys = new LinkedHashSet<>();
  private final Map<Node, String> choices = new HashMap<>();

  private CodeLanguages() {}

  static CodeLanguages of(Node document) {
    CodeLanguages languages = new CodeLanguages();
    document.accept(languages.new Examples());
    languages.examples.forEach(languages::choose);
    return languages;
  }

  List<Language> all() {
    return keys.stream().map(key -> new Language(key, requireNonNull(TITLES.get(key)))).toList();
  }

  /// Adds attributes that say for which language choices a block is shown.
  void describe(Node node, String tag, Map<String, String> attributes) {
    String shown = choices.get(node);
    if (shown != null && tag.equals("pre")) {
      attributes.put("data-in", shown);
      attributes.put("data-title", TITLES.get(key((FencedCodeBlock) node)));
    }
  }

  /// Picks a block for each language: its own, else the first one.
  private void choose(List<FencedCodeBlock> example) {
    for (String key : keys) {
      FencedCodeBlock shown =
          example.stream()
              .filter(block -> key(block).equals(key))
              .findFirst()
              .orElse(example.getFirst());
      choices.merge(shown, key, (some, more) -> some + ' ' + more);
    }
  }

  private static String key(FencedCodeBlock block) {
    return block.getInfo() == null ? "" : block.getInfo().strip();
  }

  private final class Examples extends AbstractVisitor {

    @Override
    public void visit(FencedCodeBlock block) {
      if (block.getPrevious() instanceof FencedCodeBlock) {
        return;
      }
      List<FencedCodeBlock> example = new ArrayList<>();
      Set<String> languages = new LinkedHashSet<>();
      for (Node next = block; next instanceof FencedCodeBlock code; next = next.getNext()) {
        example.add(code);
        languages.add(key(code));
      }
      boolean isChoice =
          languages.size() == example.size() && TITLES.keySet().containsAll(languages);
      if (example.size() > 1 && isChoice) {
        examples.add(example);
        keys.addAll(languages);
      }
    }
  }
}
