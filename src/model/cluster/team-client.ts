import { UsageError } from '../../base/errors.ts';
import type { ClientRole } from './libraries/library.ts';
import { findApacheRelease, isConfluentVersion } from './mode.ts';

/** One value of `--client`: `LIBRARY[:ROLE][:VERSION][=FILE]`. */
export interface TeamClient {
  /** A name, perhaps with a zone as in `java@b`, or the path of a program. */
  library: string;
  /** Missing if it produces and consumes. */
  role?: ClientRole | undefined;
  version?: string | undefined;
  /** The path of its own file, which replaces that of `--client-config`. */
  config?: string | undefined;
}

export const clientRoles = ['producer', 'consumer'] as const satisfies ClientRole[];

export const hasRole = ({ role }: Pick<TeamClient, 'role'>, wanted: ClientRole): boolean =>
  (role ?? wanted) === wanted;

/** Whether more than its library is known. */
export const isDescribed = ({ role, version, config }: TeamClient): boolean =>
  (role ?? version ?? config) !== undefined;

/** @throws UsageError if a role or a version is not valid */
export const parseClients = (text: string | undefined): TeamClient[] =>
  (text?.split(',') ?? []).map((each) => {
    const [, library = '', role, version, config] =
      /^(.*?)(?::(producer|consumer))?(?::v?(\d+(?:\.\d+)+))?(?:=(.+))?$/s.exec(each)!;
    // A single letter is a drive of Windows.
    if (/^[\w@-]{2,}[:=]/.test(library))
      throw new UsageError(
        `the client ${each} is not valid; after the library, add producer or consumer, a version and a file, each if needed, as in java:producer:3.9=producer.properties`,
      );
    // Confluent's build of the Java client has the version of its platform.
    const release = library === 'java' && isConfluentVersion(version ?? '') && findApacheRelease(version!);
    return { library, role: role as ClientRole | undefined, version: release || version, config };
  });

export const formatClient = ({ library, role, version, config }: TeamClient): string =>
  [library, role, version].filter(Boolean).join(':') + (config === undefined ? '' : `=${config}`);

export interface ClientOptions {
  client?: string | undefined;
  clientConfig?: string | undefined;
}

/** The file of `--client-config`, and then the clients' own files. */
export const listClientPaths = ({ client, clientConfig }: ClientOptions): string[] =>
  [...new Set([clientConfig, ...parseClients(client).map(({ config }) => config)])].flatMap(
    (path) => path ?? [],
  );
