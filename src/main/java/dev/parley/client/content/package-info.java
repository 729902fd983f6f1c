/** What messages and identities say, and how that is encoded. */
package dev.parley.client.content;
