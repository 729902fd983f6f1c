/// Export files: all records of a node as JSON lines that anybody can verify and import.
@NullMarked
package dev.parley.node.export;

import org.jspecify.annotations.NullMarked;
