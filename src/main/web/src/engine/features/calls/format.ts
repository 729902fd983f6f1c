/** The wire format of a call's invitation. */
import type { FormatLabels, Time } from '../../../model';
import { base64, concat, hex, Reader, uint, unbase64, unhex, utf8 } from '../../base/bytes';
import type { ExtendedText, TextFormat } from '../../protocol/format';
import { encodeItem, findItems } from '../../protocol/items';
import { hash } from '../../protocol/records';

declare module '../../../model/features' {
  interface FormatLabels {
    readonly 'call.video': true;
    readonly 'call.voice': true;
  }

  interface ResponseNames {
    readonly call: typeof PRESENCE | typeof DECLINE;
  }
}

export interface Invitation {
  /** The words for clients without calls. */
  readonly text: string;
  readonly isVideo: boolean;
  /** The caller's device id, in hex. The invitation is also that device's first presence. */
  readonly device: string;
  /** When the call began. The signed time can be much later, if the text has waited in the outbox. */
  readonly time: Time;
  /** The peer id of the node whose relay everybody uses. */
  readonly node: string;
}

const CALL_ITEM = 17;
export const PRESENCE = 6;
export const DECLINE = 7;
export const DEVICE_BYTES = 16;
export const TIME_BYTES = 6;
const MAX_TEXT_BYTES = 100;

const encodeInvitation = ({ isVideo, device, time, node }: Invitation): Uint8Array =>
  encodeItem(CALL_ITEM, concat(uint(Number(isVideo), 1), unhex(device), uint(time, TIME_BYTES), utf8(node)));

function decode({ text, extensions, files, forwarded }: ExtendedText): Invitation | undefined {
  const [item] = extensions && !files?.length && !forwarded ? findItems(unbase64(extensions), CALL_ITEM, 1) : [];
  if (!item || item.length < 1 + DEVICE_BYTES + TIME_BYTES || !text || utf8(text).length > MAX_TEXT_BYTES)
    return undefined;
  const reader = new Reader(item);
  const [video, device, time] = [reader.uint(1), hex(reader.take(DEVICE_BYTES)), reader.uint(TIME_BYTES)];
  const node = String.fromCharCode(...reader.rest());
  return video <= 1 && /^[a-z\d]+$/i.test(node) ? { text, isVideo: video === 1, device, time, node } : undefined;
}

export const labelOf = (isVideo: boolean): keyof FormatLabels => (isVideo ? 'call.video' : 'call.voice');

export const callFormat: TextFormat<Invitation> = {
  decode,
  encode: invitation => ({ text: invitation.text, extensions: base64(encodeInvitation(invitation)) }),
  preview: () => '📞',
  label: ({ isVideo }) => labelOf(isVideo),
  isEditable: false,
  responses: {
    kinds: { [PRESENCE]: { name: 'call' }, [DECLINE]: { name: 'call' } },
    hash: invitation => hex(hash('parley/call/1', encodeInvitation(invitation))),
    allows: (_, { kind, subKey, payload }) =>
      kind === PRESENCE
        ? subKey.length === 2 * DEVICE_BYTES && payload.length === 2 * (1 + 2 * TIME_BYTES)
        : kind === DECLINE && !subKey && !payload,
  },
};
