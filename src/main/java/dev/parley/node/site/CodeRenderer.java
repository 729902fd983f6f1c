package dev.parley.node.site;

import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlNodeRendererContext;
import org.commonmark.renderer.html.HtmlWriter;

/// Renders code blocks, and highlights comments and strings.
final class CodeRenderer implements NodeRenderer {

  private static final String STRING = "|(\"(?:\\\\.|[^\"\\\\\n])*\"|'(?:\\\\.|[^'\\\\\n])*')";
  private static final Pattern HASH = Pattern.compile("((?<!\\S)#[^\n]*)" + STRING);
  private static final Pattern SLASH =
      Pattern.compile("(//[^\n]*|/\\*(?:[^*]|\\*(?!/))*+\\*/)" + STRING);

  /// Token patterns by language. Other blocks are program output or our own formats.
  private static final Map<String, Pattern> TOKENS =
      Map.of("sh", HASH, "python", HASH, "toml", HASH, "js", SLASH, "java", SLASH, "go", SLASH);

  private final HtmlNodeRendererContext context;
  private final HtmlWriter html;

  CodeRenderer(HtmlNodeRendererContext context) {
    this.context = context;
    this.html = context.getWriter();
  }

  @Override
  public Set<Class<? extends Node>> getNodeTypes() {
    return Set.of(FencedCodeBlock.class);
  }

  @Override
  public void render(Node node) {
    FencedCodeBlock block = (FencedCodeBlock) node;
    html.line();
    html.tag("pre", context.extendAttributes(node, "pre", Map.of()));
    html.tag("code");
    Pattern tokens = TOKENS.get(block.getInfo() == null ? "" : block.getInfo().split(" ")[0]);
    if (tokens == null) {
      html.text(block.getLiteral());
    } else {
      highlight(block.getLiteral(), tokens);
    }
    html.tag("/code");
    html.tag("/pre");
    html.line();
  }

  private void highlight(String code, Pattern tokens) {
    int end = 0;
    for (Matcher token = tokens.matcher(code); token.find(); end = token.end()) {
      html.text(code.substring(end, token.start()));
      html.tag("span", Map.of("class", token.group(1) == null ? "string" : "comment"));
      html.text(token.group());
      html.tag("/span");
    }
    html.text(code.substring(end));
  }
}
