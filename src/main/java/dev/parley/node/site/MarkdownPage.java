package dev.parley.node.site;

import static java.util.Objects.requireNonNull;

import dev.parley.node.site.Article.Section;
import java.net.URI;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jspecify.annotations.Nullable;

/// A page in Markdown. Its links to other files become links to their pages.
final class MarkdownPage {

  private static final Pattern PAGE_LINK = Pattern.compile("([a-z0-9./-]+)\\.md(#.*)?");
  private static final Pattern VECTOR_LINK =
      Pattern.compile("(?:\\.\\./)+test/resources/(vectors/[a-z0-9.-]+)");
  private static final String GENERATED = "generated: ";
  private static final String OPENAPI = "/openapi.json";

  /// The interactive API reference, which exists only on a node.
  private static final String API = "/api";

  private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
  private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

  private final String name;
  private final DocsLocation target;
  private final Node document;
  private final Map<Heading, String> anchors = new HashMap<>();
  private final Map<String, String> chapters = new LinkedHashMap<>();
  private final Set<String> downloads = new HashSet<>();

  private MarkdownPage(String name, DocsLocation target, Node document) {
    this.name = name;
    this.target = target;
    this.document = document;
  }

  static MarkdownPage read(
      String name, DocsLocation target, Map<String, GeneratedSection> generated) {
    Node document = PARSER.parse(Resources.text("/docs/" + name + ".md"));
    insert(generated, document);
    MarkdownPage page = new MarkdownPage(name, target, document);
    document.accept(page.new Anchors());
    document.accept(page.new Links());
    return page;
  }

  private static void insert(Map<String, GeneratedSection> generated, Node document) {
    for (Node block = document.getFirstChild(), next; block != null; block = next) {
      next = block.getNext();
      if (block instanceof Paragraph
          && block.getFirstChild() instanceof Link link
          && link.getTitle() != null
          && link.getTitle().startsWith(GENERATED)) {
        Node made =
            PARSER.parse(
                requireNonNull(generated.get(link.getTitle().substring(GENERATED.length())))
                    .markdown());
        while (made.getFirstChild() != null) {
          block.insertBefore(made.getFirstChild());
        }
        block.unlink();
      }
    }
  }

  /// Maps each linked page to its chapter: the level 2 heading above its first link.
  Map<String, String> chapters() {
    return chapters;
  }

  Article render(String chapter) {
    CodeLanguages languages = CodeLanguages.of(document);
    HtmlRenderer html =
        HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .escapeHtml(true)
            .sanitizeUrls(true)
            .nodeRendererFactory(CodeRenderer::new)
            .attributeProviderFactory(_ ->
                (node, tag, attributes) -> {
                  if (anchors.containsKey(node)) {
                    attributes.put("id", anchors.get(node));
                  }
                  if (node instanceof TableCell cell && !cell.isHeader()) {
                    attributes.put("data-column", columnName(cell));
                  }
                  languages.describe(node, tag, attributes);
                })
            .build();
    List<Section> sections = sections();
    return new Article(
        name,
        chapter,
        sections.getFirst().title(),
        html.render(document),
        languages.all(),
        sections,
        downloads);
  }

  /// The header of a cell's column, which a phone shows beside the cell.
  private static String columnName(TableCell cell) {
    Node table = cell.getParent().getParent().getParent();
    Node headerRow = table.getFirstChild().getFirstChild();
    Node header = headerRow.getFirstChild();
    for (Node before = cell.getPrevious(); before != null; before = before.getPrevious()) {
      header = header.getNext();
    }
    return PlainText.of(header).strip();
  }

  private List<Section> sections() {
    List<Section> sections = new ArrayList<>();
    Heading heading = null;
    StringBuilder text = new StringBuilder();
    for (Node block = document.getFirstChild(); block != null; block = block.getNext()) {
      if (block instanceof Heading next) {
        if (heading != null) {
          sections.add(section(heading, text));
        }
        heading = next;
        text.setLength(0);
      } else {
        text.append(PlainText.of(block)).append(' ');
      }
    }
    sections.add(section(requireNonNull(heading), text));
    return sections;
  }

  private Section section(Heading heading, StringBuilder text) {
    return new Section(
        requireNonNull(anchors.get(heading)),
        heading.getLevel(),
        PlainText.of(heading),
        text.toString().strip());
  }

  /// Gives headings the ids that GitHub gives them, and makes them links to themselves.
  private final class Anchors extends AbstractVisitor {

    private final IdGenerator ids = IdGenerator.builder().build();

    @Override
    public void visit(Heading heading) {
      // The generator lowercases in the default locale, in which "I" may become a dotless "ı".
      String id = ids.generateId(PlainText.of(heading).toLowerCase(Locale.ROOT));
      anchors.put(heading, id);
      if (heading.getLevel() > 1) {
        Link self = new Link("#" + id, null);
        while (heading.getFirstChild() != null) {
          self.appendChild(heading.getFirstChild());
        }
        heading.appendChild(self);
      }
    }
  }

  private final class Links extends AbstractVisitor {

    private final URI file = URI.create("/" + name);
    private @Nullable String chapter;

    @Override
    public void visit(Heading heading) {
      if (heading.getLevel() == 2) {
        chapter = PlainText.of(heading);
      }
      visitChildren(heading);
    }

    @Override
    public void visit(Link link) {
      Matcher page = PAGE_LINK.matcher(link.getDestination());
      Matcher vector = VECTOR_LINK.matcher(link.getDestination());
      if (page.matches()) {
        String linked = file.resolve(page.group(1)).getPath().substring(1);
        if (chapter != null) {
          chapters.putIfAbsent(linked, chapter);
        }
        String anchor = page.group(2) == null ? "" : page.group(2);
        link.setDestination(target.page(name, linked) + anchor);
      } else if (vector.matches()) {
        downloads.add(vector.group(1));
        link.setDestination(target.download(name, vector.group(1)));
      } else if (link.getDestination().equals(OPENAPI)) {
        link.setDestination(target.file(name, OPENAPI.substring(1)));
      } else if (link.getDestination().equals(API)) {
        link.setDestination(
            target == DocsLocation.FILES
                ? target.page(name, "reference/endpoints")
                : target.file(name, API.substring(1)));
      }
      visitChildren(link);
    }

    /// Inlines an image as a data URL, so that it needs no path of its own.
    @Override
    public void visit(Image image) {
      String path = URI.create("/docs/" + name).resolve(image.getDestination()).getPath();
      String type = path.endsWith(".png") ? "image/png" : "image/svg+xml";
      image.setDestination(
          "data:" + type + ";base64," + Base64.getEncoder().encodeToString(Resources.bytes(path)));
    }
  }
}
