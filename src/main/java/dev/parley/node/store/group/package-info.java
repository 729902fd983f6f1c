/** The members of groups, derived from the signed ops of each group. */
package dev.parley.node.store.group;
