/** All that the hostile member and the oracles know of publications. */
import { concat, sized, uint, utf8 } from 'engine/base/bytes';
import { type Content, PUBLICATION, RESPONSE, TEXT } from 'engine/protocol/content';
import type { Entry } from './corpus';
import type { Draw } from './draw';
import { anyResponse, anyText } from './items';

function event(draw: Draw): Uint8Array {
  const { text, control } = anyText(draw);
  return concat(draw.author(), draw.ts(6), draw.digest(), sized(utf8(text)), sized(control));
}

function copy(draw: Draw): Uint8Array {
  const { kind, subKey, payload, text } = anyResponse(draw);
  const fields = [subKey, payload, utf8(text)].map(sized);
  return concat(draw.id(), draw.author(), draw.ts(6), draw.hlc(), uint(kind, 1), ...fields);
}

export function publication(draw: Draw) {
  const target = draw.oneIn(2) ? concat(uint(1, 1), event(draw)) : concat(uint(0, 1), draw.id());
  return { control: concat(target, draw.hash(), ...(draw.oneIn(2) ? draw.some(20, () => copy(draw)) : [])) };
}

/** Returns what a record says in the name of its signer: its content, or her own parts of a publication. */
export function ownContentsOf({ content, wire }: Entry): Content[] {
  if (content?.type !== PUBLICATION) return content ? [content] : [];
  const { original, responses, target, hash } = content;
  return [
    ...(original?.author === wire.author ? [{ type: TEXT, text: original.text } as const] : []),
    ...responses
      .filter(({ author }) => author === wire.author)
      .map(response => ({ ...response, type: RESPONSE, target, hash }) as const),
  ];
}
