/**
 * Package sources for another Debian release, made from the apt sources of this machine. So packages come
 * from the mirror that the machine is configured for.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readIfExists } from '../../../base/read-files.ts';

/** One stanza of a `.sources` file, or one line of a `.list` file. */
interface AptSource {
  uris: string;
  suites: readonly string[];
  components: readonly string[];
  signedBy: string | undefined;
}

export function readAptSources(): AptSource[] {
  const folder = '/etc/apt/sources.list.d';
  const names = existsSync(folder) ? readdirSync(folder) : [];
  const read = (path: string) => readIfExists(path) ?? '';
  const filesWith = (ending: string) =>
    names.filter((name) => name.endsWith(ending)).map((name) => read(join(folder, name)));
  return [
    ...[read('/etc/apt/sources.list'), ...filesWith('.list')].flatMap(parseList),
    ...filesWith('.sources').flatMap(parseSources),
  ];
}

export function parseList(text: string): AptSource[] {
  const line = /^deb\s+(?:\[([^\]]*)\]\s+)?(\S+)\s+(\S+)\s+(.+)$/;
  return text.split('\n').flatMap((each) => {
    const match = line.exec(each.replace(/#.*/, '').trim());
    if (match === null) return [];
    const [, options = '', uris, suite, components] = match;
    const signedBy = /\bsigned-by=(\S+)/.exec(options)?.[1];
    return [{ uris: uris!, suites: [suite!], components: components!.split(/\s+/), signedBy }];
  });
}

export function parseSources(text: string): AptSource[] {
  const withoutComments = text.replace(/^#.*\n?/gm, '');
  return withoutComments.split(/\n[ \t]*\n/).flatMap((stanza) => {
    // A value continues in lines that begin with a space.
    const value = (key: string) =>
      new RegExp(`^${key}:[ \\t]*(.*(?:\\n[ \\t].*)*)`, 'im').exec(stanza)?.[1]?.trim();
    const words = (key: string) => value(key)?.split(/\s+/) ?? [];
    if (!words('Types').includes('deb') || value('Enabled')?.toLowerCase() === 'no') return [];
    const signedBy = value('Signed-By');
    return [
      { uris: words('URIs').join(' '), suites: words('Suites'), components: words('Components'), signedBy },
    ];
  });
}

/**
 * Formats the sources of the distribution for another release, as deb822. Other sources, such as Docker's,
 * are skipped: they have different suites, or no component `main`.
 * @param codename the release of this machine
 * @returns an empty text if there are no such sources
 */
export function formatSources(sources: readonly AptSource[], codename: string, release: string): string {
  const own = [codename, `${codename}-updates`, `${codename}-security`];
  return sources
    .map((source) => ({ ...source, suites: source.suites.filter((suite) => own.includes(suite)) }))
    .filter(({ suites, components }) => suites.length > 0 && components.includes('main'))
    .map(({ uris, suites, components, signedBy }) =>
      [
        'Types: deb',
        `URIs: ${uris}`,
        `Suites: ${suites.map((suite) => suite.replace(codename, release)).join(' ')}`,
        `Components: ${components.join(' ')}`,
        ...(signedBy === undefined ? [] : [`Signed-By: ${signedBy}`]),
        '',
      ].join('\n'),
    )
    .join('\n');
}
