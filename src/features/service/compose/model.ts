/** The fields that kafka-chaos reads or changes in the output of `docker compose config`. */

export interface Mount {
  type: string;
  source?: string;
  target: string;
  read_only?: boolean;
  volume?: object;
}

/** A config or a secret in a container. Newer versions of Compose print the mode as octal text. */
interface FileReference {
  source: string;
  target?: string;
  uid?: string;
  gid?: string;
  mode?: number | string;
}

interface Hook {
  command: string[];
  user?: string;
  working_dir?: string;
  environment?: Record<string, string | null>;
  privileged?: boolean;
}

export interface ComposeService {
  image?: string | undefined;
  build?: { args?: Record<string, string | null>; [field: string]: unknown } | undefined;
  command?: string[] | null;
  entrypoint?: string[] | null;
  environment?: Record<string, string | null>;
  container_name?: string | undefined;
  hostname?: string;
  profiles?: string[] | undefined;
  depends_on?: Record<string, { required?: boolean }>;
  links?: string[] | undefined;
  networks?: Record<string, { aliases?: string[]; ipv4_address?: string; ipv6_address?: string } | null>;
  network_mode?: string;
  dns_opt?: readonly string[];
  ports?: { target: number; published?: string | number; host_ip?: string; protocol?: string }[] | undefined;
  volumes?: Mount[];
  volumes_from?: string[];
  tmpfs?: string[] | undefined;
  deploy?: object;
  healthcheck?: { test?: string[] };
  extra_hosts?: string[] | Record<string, string>;
  configs?: FileReference[];
  secrets?: FileReference[];
  post_start?: Hook[];
  pre_stop?: Hook[];
  [field: string]: unknown;
}

/** Where a config or a secret comes from. */
export interface ContentSource {
  file?: string | undefined;
  environment?: string | undefined;
  content?: string | undefined;
  external?: boolean | undefined;
}

export interface ComposeModel {
  services: Record<string, ComposeService>;
  volumes?: Record<string, object>;
  configs?: Record<string, ContentSource>;
  secrets?: Record<string, ContentSource>;
  /** Added by kafka-chaos: the variables from which configs and secrets come. */
  'x-variables'?: Record<string, string> | undefined;
  /** Added by kafka-chaos: why the services of a profile are missing. */
  profileProblem?: string;
  [field: string]: unknown;
}

/** Compose doubles each dollar sign, so that it can read its own output again. */
export const unescapeDollars = (text: string): string => text.replaceAll('$$', '$');

export const unescapeAll = <Data>(data: Data): Data => JSON.parse(unescapeDollars(JSON.stringify(data)));

/** The names under which engines let a container reach their machine. */
export const machineNames = ['host.docker.internal', 'host.containers.internal'] as const;

/** Each as `name=address` or `name:address`. Early versions of Compose print a map. */
export const listExtraHosts = ({ extra_hosts: hosts = [] }: ComposeService): string[] =>
  Array.isArray(hosts) ? hosts : Object.entries(hosts).map((entry) => entry.join(':'));

/** The names under which other containers reach a service. */
export function listHostNames(name: string, service: ComposeService): string[] {
  const aliases = Object.values(service.networks ?? {}).flatMap((network) => network?.aliases ?? []);
  return [...new Set([name, service.container_name ?? name, service.hostname ?? name, ...aliases])];
}
