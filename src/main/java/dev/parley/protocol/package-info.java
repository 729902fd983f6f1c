/// The value types that nodes and clients share: addresses, hashes, ids and limits. This package
/// and its subpackages perform no I/O and do not depend on Vert.x. The glossary in the
/// documentation defines their terms.
@NullMarked
package dev.parley.protocol;

import org.jspecify.annotations.NullMarked;
