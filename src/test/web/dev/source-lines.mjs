// Replaces places in the built page, such as `chunk-ABCD2345.js:12:345`, with their lines in the sources.
//
//   node src/test/web/dev/source-lines.mjs < diagnostics.txt
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { fileURLToPath } from 'node:url';

/** The groups are the script, the line and the column. */
const PLACE = /(?:https?:\/\/\S*\/)?(worker\.js|[a-z]+-[A-Z2-7]{8}\.js):(\d+):(\d+)/g;

/** A place stays as it is if no build has left its source map. */
export const withSourceLines = text =>
  text.replace(PLACE, (place, script, line, column) => {
    const map = new URL(`../../../../target/source-maps/${script}.map`, import.meta.url);
    if (!existsSync(map)) return place;
    const origin = new SourceMap(JSON.parse(readFileSync(map, 'utf8'))).findOrigin(Number(line), Number(column));
    if (!origin.fileName) return place;
    return `${origin.fileName.replace(/^(\.\.\/)+/, '')}:${origin.lineNumber}:${origin.columnNumber}`;
  });

if (process.argv[1] === fileURLToPath(import.meta.url)) process.stdout.write(withSourceLines(readFileSync(0, 'utf8')));
