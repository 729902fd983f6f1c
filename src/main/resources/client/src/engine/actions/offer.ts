import { signal } from '@preact/signals';
import type { DeviceOffer } from '../../model';
import type * as Links from '../keys/link';
import { originOf } from '../place';

/** Offers the user's keys to another device, which has to know the code. */
export function offerDevice({ offer, showCode }: typeof Links, page: URL, keys: string): DeviceOffer {
  const end = new AbortController();
  const { code, expires, request } = offer(page.origin, end.signal);
  const state = signal<DeviceOffer['state']['value']>('waiting');
  request.then(
    () => (state.value = 'asking'),
    () => (state.value = 'expired'),
  );
  return {
    code: showCode(code),
    ...(originOf(page) === 'https' && { link: `${page.origin}/#device=${showCode(code).replace(/ /g, '')}` }),
    expires,
    state,
    async confirm() {
      await (await request).answer(keys);
      state.value = 'done';
    },
    cancel() {
      end.abort();
      if (state.peek() !== 'done') state.value = 'expired';
    },
  };
}
