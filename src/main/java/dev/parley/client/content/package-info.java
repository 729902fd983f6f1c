/**
 * The content of messages and identities, and its binary encoding. Nodes treat this content as
 * opaque.
 */
package dev.parley.client.content;
