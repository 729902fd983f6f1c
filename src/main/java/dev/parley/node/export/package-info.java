/** Export files: all records of a node as JSON lines that anybody can verify and import. */
package dev.parley.node.export;
