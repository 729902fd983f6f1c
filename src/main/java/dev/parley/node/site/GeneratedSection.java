package dev.parley.node.site;

/**
 * A part of the documentation that is generated from the code, so that it cannot be out of date. It
 * replaces a paragraph that is a single link with the title {@code generated: NAME}.
 * Implementations are found by {@link java.util.ServiceLoader}.
 */
public interface GeneratedSection {

  String name();

  /** Links to other pages begin at the directory of the documentation: {@code /run/tls.md}. */
  String markdown();
}
