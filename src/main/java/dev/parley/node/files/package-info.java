/** Keeps the bytes of files as plain files, and deletes those that are no longer live. */
package dev.parley.node.files;
