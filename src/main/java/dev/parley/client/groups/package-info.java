/** Builds, signs and sends the membership ops of groups and of the roster. */
package dev.parley.client.groups;
