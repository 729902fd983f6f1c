import { required } from '../../base/errors';

/** A FIFO byte buffer that is written and read in chunks of any size. */
export class ByteQueue {
  private readonly portions: Uint8Array[] = [];
  length = 0;

  add(bytes: Uint8Array): void {
    this.portions.push(bytes);
    this.length += bytes.length;
  }

  /** @param count at most `length` */
  take(count: number): Uint8Array {
    const taken = new Uint8Array(count);
    for (let at = 0; at < count;) {
      const first = required(this.portions.shift(), 'bytes');
      const part = first.subarray(0, count - at);
      if (part.length < first.length) this.portions.unshift(first.subarray(part.length));
      taken.set(part, at);
      at += part.length;
    }
    this.length -= count;
    return taken;
  }
}
