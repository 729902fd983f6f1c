/** What people read in a browser: home page, documentation, API reference, and their files. */
package dev.parley.node.site;
