/**
 * Pure functions that compute the view of a message from its edits, reactions, responses and
 * deletes, independently of their order of arrival.
 */
package dev.parley.client.conversation;
