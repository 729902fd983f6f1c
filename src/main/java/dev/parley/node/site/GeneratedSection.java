package dev.parley.node.site;

/// A part of the documentation that is generated from the code, so that it cannot be out of date.
/// It replaces a paragraph that is a single link with the title `generated: NAME`. Implementations
/// are found by [java.util.ServiceLoader].
public interface GeneratedSection {

  String name();

  /// Links to other pages begin at the directory of the documentation: `/run/tls.md`.
  String markdown();
}
