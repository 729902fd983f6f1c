/**
 * The data of the node protocol: ids, clock, signed records and their encoding. Immutable values
 * and pure functions, without I/O and without Vert.x.
 *
 * <p>Glossary:
 *
 * <ul>
 *   <li><b>record</b>: something that a user signed and all nodes store; there are several kinds
 *   <li><b>domain</b>: all records of one kind: messages, membership ops, identities, read marks
 *   <li><b>chat</b>: a dialog of two users, a group, or a channel, in which only admins write
 *   <li><b>op</b>: a signed change of a group: create, add, remove, or set the title
 *   <li><b>origin</b>: the node to which the author sent a record
 *   <li><b>HLC timestamp</b>: the {@linkplain Hlc hybrid logical clock} value that the origin
 *       assigns to a record, or <i>stamps</i> it with; records are ordered by it
 *   <li><b>retention cutoff</b>: the time before which messages are deleted, on all nodes alike
 *   <li><b>fingerprint</b>: 8 bytes of a record's hash, by which nodes find differences
 *   <li><b>inbox</b>: the list of a user's chats
 * </ul>
 */
package dev.parley.protocol;
