/** Changes a text field as if the user had typed, so that Undo works and `input` is fired. */
export function replaceRange(field: HTMLTextAreaElement, start: number, end: number, text: string): void {
  field.focus();
  field.setSelectionRange(start, end);
  if (document.execCommand('insertText', false, text)) return;
  field.setRangeText(text, start, end, 'end');
  field.dispatchEvent(new Event('input', { bubbles: true }));
}

const FENCE = '```';
const IN_WORD = /[^\s*_~`()[\]{}"“”„«».,:;!?]/;

/**
 * Puts markers around the selected words, or removes them if they are there. Markers work only at the edges of words
 * and within a line, so the selection grows to whole words and each line gets its own. Several lines of code become a
 * block.
 */
export function toggleMarker(field: HTMLTextAreaElement, marker: string): void {
  const { value } = field;
  let { selectionStart: start, selectionEnd: end } = field;
  while (start < end && /\s/.test(value[start]!)) start++;
  while (start < end && /\s/.test(value[end - 1]!)) end--;
  while (IN_WORD.test(value[start - 1] ?? ' ')) start--;
  while (IN_WORD.test(value[end] ?? ' ')) end++;
  const [before, inner, after] = [value.slice(0, start), value.slice(start, end), value.slice(end)];
  const size = marker.length;

  const replace = (from: number, to: number, open: string, text: string, close: string): void => {
    replaceRange(field, from, to, open + text + close);
    field.setSelectionRange(from + open.length, from + open.length + text.length);
  };
  if (before.endsWith(marker) && after.startsWith(marker)) {
    replace(start - size, end + size, '', inner, '');
  } else if (!inner.includes('\n')) {
    replace(start, end, marker, inner, marker);
  } else if (marker === '`') {
    const open = before === '' || before.endsWith('\n') ? '' : '\n';
    const close = after === '' || after.startsWith('\n') ? '' : '\n';
    replace(start, end, `${open}${FENCE}\n`, inner, `\n${FENCE}${close}`);
  } else {
    const lines = inner.replace(/^( *(?:[-*>] |\d+\. )?)(\S(?:.*\S)?)/gm, `$1${marker}$2${marker}`);
    replace(start, end, '', lines, '');
  }
}
