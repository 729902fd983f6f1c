/**
 * The HTTP server: authentication, the signed API, monitoring and pages. It talks to the store over
 * the event bus only.
 */
package dev.parley.http;
