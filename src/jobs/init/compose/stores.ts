/** Proposes a query for a database. It names variables, so no login gets into the project file. */
import { type ComposeService, getImageName } from '../../../features/service/compose/model.ts';
import { findStoreKind } from '../../../features/service/compose/roles.ts';

/** @returns a command with placeholders */
export function findQuery(service: ComposeService): string {
  const { environment = {}, volumes = [] } = service;
  const kind = findStoreKind(service) ?? '';
  const pass = (option: string, ...variables: string[]): string => {
    const name = variables.find((each) => environment[each]);
    return name === undefined ? '' : ` ${option}"$${name}"`;
  };
  const select = "'select COLUMN from TABLE'";
  // Scripts can create further databases.
  const hasScripts = volumes.some(({ target }) => target.includes('initdb.d'));
  const database = pass('-d ', 'POSTGRES_DB') || (hasScripts ? ' -d DATABASE' : '');
  if (/postgres|postgis|timescale|pgvector/.test(kind))
    return `psql${pass('-U ', 'POSTGRES_USER') || ' -U postgres'}${database} -Atc ${select}`;
  const program = /mysql|mariadb/.exec(kind)?.[0];
  if (program !== undefined)
    return `${program} -uroot${pass('-p', 'MYSQL_ROOT_PASSWORD', 'MARIADB_ROOT_PASSWORD')} -Ne 'select COLUMN from DATABASE.TABLE'`;
  if (kind.includes('clickhouse'))
    return `clickhouse-client${pass('-u ', 'CLICKHOUSE_USER')}${pass('--password ', 'CLICKHOUSE_PASSWORD')}${pass('-d ', 'CLICKHOUSE_DB')} -q ${select}`;
  return 'COMMAND';
}

export const isCache = (service: ComposeService): boolean => /^(redis|valkey)/.test(getImageName(service));
