/** Splits Kafka's upgrade notes into single notes. */

import { hash } from 'node:crypto';
import { compareVersions } from '../../src/model/cluster/mode.ts';
import { oldestLine } from './history.ts';

export interface Note {
  /** A hash of its words. So a note that several branches repeat has one id, and a changed note a new one. */
  id: string;
  text: string;
  /** The releases in the headings above it. */
  releases: string[];
  tickets: string[];
}

/** Each item of a list and each paragraph is a note. */
export function listNotes(pages: readonly string[]): Note[] {
  const notes = new Map<string, Note>();
  for (const section of pages.flatMap((page) => page.split(/^(?=#+ )/m))) {
    const [heading = '', ...lines] = section.split('\n');
    const release = /^#.*?(\d+\.\d+(\.\d+)?)/.exec(heading)?.[1];
    if (release === undefined || compareVersions(release, oldestLine) < 0) continue;
    for (const block of lines.join('\n').split(/^\s*(?:[*-]|\d+\.) |\n\s*\n/m)) {
      const text = block
        .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
        .replaceAll(/\s+/g, ' ')
        .trim();
      // Bold text alone is a heading.
      if (/^(\*\*[^*]*\*\*)?$/.test(text)) continue;
      // The instructions for a rolling upgrade differ only in their versions.
      const words = text.toLowerCase().replaceAll(/\d+\.\d+[.\dx]*|[^a-z\d]/g, '');
      const id = `NOTE-${hash('sha1', words).slice(0, 10)}`;
      const note = notes.getOrInsert(id, { id, text, releases: [], tickets: text.match(/KAFKA-\d+/g) ?? [] });
      note.releases = [...new Set([...note.releases, release])].sort(compareVersions);
    }
  }
  return [...notes.values()];
}
