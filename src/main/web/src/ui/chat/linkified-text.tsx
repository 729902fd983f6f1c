import type { ComponentChildren, JSX } from 'preact';

/** Ends at spaces, quotes and characters that change the direction of text. */
const LINK = /https?:\/\/[^\s<>"'\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gi;
const AFTER_LINK = /[.,:;!?\]}…]+$/;
const AFTER_LINK_IN_PARENTHESES = /[.,:;!?)\]}…]+$/;

interface Link {
  href: string;
  text: string;
}

/**
 * Protects against misleading links: a URL with credentials is not linked, and a disguised host is shown in its real
 * form.
 */
export function link(written: string): Link | null {
  if (!URL.canParse(written)) return null;
  const url = new URL(written);
  if (url.username || url.password) return null;
  const sameHost = written.toLowerCase().startsWith(`${url.protocol}//${url.host}`);
  return { href: url.href, text: sameHost ? written : url.href };
}

/** Renders a message as plain text; only http(s) URLs become links. */
export function LinkifiedText({ text }: { text: string }): JSX.Element {
  const parts: ComponentChildren[] = [];
  let end = 0;
  for (const match of text.matchAll(LINK)) {
    const written = match[0].replace(match[0].includes('(') ? AFTER_LINK : AFTER_LINK_IN_PARENTHESES, '');
    const target = link(written);
    if (!target) continue;
    parts.push(
      text.slice(end, match.index),
      <a href={target.href} target="_blank" rel="noopener noreferrer">
        {target.text}
      </a>,
    );
    end = match.index + written.length;
  }
  parts.push(text.slice(end));
  return <>{parts}</>;
}
