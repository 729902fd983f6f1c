/** Web Push: tells people whose page is closed that something is new, without saying what. */
package dev.parley.http.push;
