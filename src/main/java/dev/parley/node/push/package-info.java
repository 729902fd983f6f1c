/** Web Push: notifies users whose page is closed. Notifications have no content. */
package dev.parley.node.push;
