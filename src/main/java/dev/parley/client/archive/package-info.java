/** The archive: one encrypted file with a user's keys, shared settings and history. */
package dev.parley.client.archive;
