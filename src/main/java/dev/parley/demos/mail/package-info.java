/**
 * Stores the messages of the Demos servers until clients fetch them, with a signed audit log. It
 * has a database of its own, which {@link dev.parley.store} opens, checks and repairs.
 */
package dev.parley.demos.mail;
