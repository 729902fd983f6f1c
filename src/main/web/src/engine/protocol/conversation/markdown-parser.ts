/** UTF-16 indexes into a text. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

/** One or more whole lines. A blank line between two other blocks is a text without runs. */
export interface Block<M> {
  readonly kind: 'text' | 'quote' | 'item' | 'code';
  /** "•" or a number such as "2." for an item, the language for code, else empty. */
  readonly label: string;
  readonly runs: readonly Run<M>[];
}

/** Text in one style. It may contain line breaks. */
export interface Run<M> {
  text: string;
  /** A bit mask of BOLD, ITALIC, STRIKE and CODE. */
  readonly styles: number;
  /** The mention that covers exactly this text. */
  readonly mention: M | undefined;
}

// The flags of a character.
export const BOLD = 1;
export const ITALIC = 2;
export const STRIKE = 4;
export const CODE = 8;
const HIDDEN = 16;
const STARTS_WORD = 32;
const ENDS_WORD = 64;

const STYLES = { '**': BOLD, '*': BOLD, _: ITALIC, '~~': STRIKE, '~': STRIKE };
type Marker = keyof typeof STYLES;

const SPACES = ' \t\r\n\u00a0\u3000';
const MARKERS = '*_~`';
const BEFORE_WORD = `${MARKERS}([{"'“”„‘’‚«»¿¡`;
const AFTER_WORD = `${MARKERS})]}"'“”‘’«».,:;!?…。、，！？`;
/** A single emphasis marker before one of these characters is literal: part of a glob, a comment or a smiley. */
const NOT_AFTER_SINGLE = '/.,:;)]}';
const DIGITS = '0123456789';
const LANGUAGE = `abcdefghijklmnopqrstuvwxyz+#-${DIGITS}`;
const LANGUAGE_LENGTH = 20;
const NUMBER_LENGTH = 3;
const FENCE_LENGTH = 3;

/**
 * Parses one text, in linear time: it gives each character its styles, and then collects the runs.
 *
 * Markers count only at the edges of a word. So removing them never changes the inside of a word and never joins two,
 * which is why they cannot disguise a URL.
 */
export class MarkdownParser<M extends Range> {
  /** Counts character reads and writes, as a measure of the parser's running time. */
  steps = 0;
  private readonly mentionAt: (M | undefined)[];
  private readonly flags: Uint8Array;
  /** For each marker, where it was last opened in this line. */
  private opened: { [marker in Marker]?: number } = {};
  private hasOpenFence = false;

  constructor(
    private readonly text: string,
    mentions: readonly M[],
  ) {
    this.mentionAt = new Array(text.length);
    this.flags = new Uint8Array(text.length);
    let free = 0;
    for (const mention of [...mentions].sort((a, b) => a.start - b.start)) {
      if (mention.start < free || mention.start >= mention.end || mention.end > text.length) continue;
      this.mentionAt.fill(mention, mention.start, mention.end);
      free = mention.end;
    }
  }

  asTyped(): Block<M> {
    return this.block('text', '', 0, this.text.length);
  }

  endsInCodeBlock(): boolean {
    this.parse();
    return this.hasOpenFence;
  }

  parse(): Block<M>[] {
    const { text } = this;
    const blocks: Block<M>[] = [];
    // Lines of text and of quotes are collected until a line of another kind comes.
    let kind: 'text' | 'quote' | undefined;
    let from = 0;
    for (let start = 0, end; start <= text.length; start = end + 1) {
      end = this.lineEnd(start);
      let single: Block<M> | undefined;
      let next: typeof kind = 'text';
      let content = this.itemContent(start, end);
      if (this.isFence(start, end, LANGUAGE_LENGTH)) {
        const close = this.closingFence(end + 1);
        if (this.skip(SPACES, end, close - 1) < close - 1)
          single = this.block('code', text.slice(start + FENCE_LENGTH, end).trim(), end + 1, close - 1);
        this.hasOpenFence = close > text.length;
        end = Math.min(this.lineEnd(close), text.length);
      } else if (content >= 0) {
        this.inline(content, end);
        single = this.block('item', content === start + 2 ? '•' : text.slice(start, content - 1), content, end);
      } else if (this.isQuote(start, end, kind === 'quote')) {
        next = 'quote';
        content = Math.min(start + 2, end);
        this.flag(start, content, HIDDEN);
        this.inline(content, end);
      } else {
        this.inline(start, end);
      }
      if (kind && (single || next !== kind)) {
        blocks.push(this.block(kind, '', from, start - 1));
        kind = undefined;
      }
      if (single) blocks.push(single);
      else if (!kind) [kind, from] = [next, start];
    }
    if (kind) blocks.push(this.block(kind, '', from, text.length));
    return blocks;
  }

  private isFence(start: number, end: number, languageLength: number): boolean {
    const language = start + FENCE_LENGTH;
    return (
      this.skip('`', start, end) === language &&
      this.skip(SPACES, this.skip(LANGUAGE, language, Math.min(end, language + languageLength)), end) === end
    );
  }

  /** The start of the line that closes a code block, or of the line after the last. */
  private closingFence(start: number): number {
    while (start <= this.text.length && !this.isFence(start, this.lineEnd(start), 0)) start = this.lineEnd(start) + 1;
    return start;
  }

  /** Where the text of a list item starts, or -1 if the line is not one. */
  private itemContent(start: number, end: number): number {
    const digits = this.skip(DIGITS, start, Math.min(end, start + NUMBER_LENGTH));
    const isLabelled = digits > start ? this.at(digits) === '.' : this.is('-*', start);
    const content = digits + 2;
    return isLabelled && this.at(digits + 1) === ' ' && this.skip(SPACES, content, end) < end ? content : -1;
  }

  private isQuote(start: number, end: number, continues: boolean): boolean {
    if (this.at(start) !== '>') return false;
    return this.skip(SPACES, start + 1, end) < end ? this.at(start + 1) === ' ' : continues;
  }

  private inline(start: number, end: number): void {
    this.flagWordEdges(start, end);
    this.opened = {};
    let afterMarkers = start;
    for (let i = start, next; i < end; i = next) {
      const c = this.at(i);
      next = i + 1;
      if (!MARKERS.includes(c)) continue;
      next = this.skip(c, i, end);
      const length = next - i;
      if (c === '`') {
        next = this.code(i, next, end);
        continue;
      }
      if (afterMarkers < next) afterMarkers = this.skip('*_~', next, end);
      const closes = this.has(i, ENDS_WORD) && !this.is(SPACES, i - 1);
      const opens =
        this.has(i, STARTS_WORD) &&
        !this.is(SPACES, afterMarkers) &&
        (length > 1 || !this.is(NOT_AFTER_SINGLE, afterMarkers));
      if (c === '*' && length <= 3) {
        if (length >= 2) this.pair('**', i, opens, closes);
        if (length !== 2) this.pair('*', next - 1, opens, closes);
      } else if (c === '_' && length === 1) this.pair('_', i, opens, closes);
      else if (c === '~' && length <= 2) this.pair(length === 1 ? '~' : '~~', i, opens, closes);
    }
  }

  /** Flags the punctuation and markers with which each word starts and ends. */
  private flagWordEdges(start: number, end: number): void {
    for (let from = start, to; from < end; from = to + 1) {
      to = from;
      while (!this.is(SPACES, to)) to++;
      this.flag(from, this.skip(BEFORE_WORD, from, to), STARTS_WORD);
      let tail = to;
      while (tail > from && this.is(AFTER_WORD, tail - 1)) tail--;
      this.flag(tail, to, ENDS_WORD);
    }
  }

  private pair(marker: Marker, index: number, opens: boolean, closes: boolean): void {
    const opener = this.opened[marker];
    if (closes && opener !== undefined) {
      this.span(opener, index, marker.length, STYLES[marker]);
      this.opened[marker] = undefined;
    } else if (opens) this.opened[marker] = index;
  }

  /**
   * Reads the code that the backticks before `content` may open, and returns where to go on. The search stops at the
   * next backticks of the same length, so no part of a line is searched more than once for each length.
   */
  private code(opener: number, content: number, end: number): number {
    const length = content - opener;
    if (length > FENCE_LENGTH || !this.has(opener, STARTS_WORD) || this.is(SPACES, content)) return content;
    for (let i = content, next; i < end; i = Math.max(next, i + 1)) {
      next = this.skip('`', i, end);
      if (next - i !== length) continue;
      if (!this.has(i, ENDS_WORD)) return content;
      this.span(opener, i, length, CODE);
      return next;
    }
    return content;
  }

  private span(opener: number, closer: number, length: number, style: number): void {
    this.flag(opener, opener + length, HIDDEN);
    this.flag(opener + length, closer, style);
    this.flag(closer, closer + length, HIDDEN);
  }

  private block(kind: Block<M>['kind'], label: string, start: number, end: number): Block<M> {
    const runs: Run<M>[] = [];
    let run: Run<M> | undefined;
    for (let i = start; i < end; i++) {
      if (this.has(i, HIDDEN)) continue;
      const styles = this.flagsAt(i) & (HIDDEN - 1);
      const mention = this.mentionAt[i];
      if (!run || run.styles !== styles || run.mention !== mention) runs.push((run = { text: '', styles, mention }));
      run.text += this.text[i];
    }
    return { kind, label, runs };
  }

  private lineEnd(index: number): number {
    while (this.at(index) !== '\n') index++;
    return index;
  }

  /** The first index from `index` that holds none of the characters, at most `end`. */
  private skip(characters: string, index: number, end: number): number {
    while (index < end && this.is(characters, index)) index++;
    return index;
  }

  private is(characters: string, index: number): boolean {
    return characters.includes(this.at(index));
  }

  /** Returns the character at an index. A mention reads as `X`, and positions outside the text as line breaks. */
  private at(index: number): string {
    this.steps++;
    return this.mentionAt[index] ? 'X' : (this.text[index] ?? '\n');
  }

  /** Positions outside the text have no flags. */
  private flagsAt(index: number): number {
    return this.flags[index] ?? 0;
  }

  private has(index: number, flag: number): boolean {
    this.steps++;
    return (this.flagsAt(index) & flag) !== 0;
  }

  private flag(start: number, end: number, flag: number): void {
    for (let i = start; i < end; i++, this.steps++) this.flags[i] = this.flagsAt(i) | flag;
  }
}
