/** What is wrong with a node, since when and why, in words for its operator. */
package dev.parley.http.health;
