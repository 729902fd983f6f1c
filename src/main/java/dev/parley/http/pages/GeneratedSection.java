package dev.parley.http.pages;

/**
 * A part of the documentation that follows from the code, so that it cannot be out of date. A page
 * has it in place of a paragraph that is one link with the title {@code generated: NAME}.
 * Implementations are found by {@link java.util.ServiceLoader}.
 */
public interface GeneratedSection {

  String name();

  /** Links to other pages begin at the directory of the documentation: {@code /run/tls.md}. */
  String markdown();
}
