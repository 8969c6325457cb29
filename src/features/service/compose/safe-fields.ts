/**
 * The fields of a service that cannot lead out of its copy. Compose keeps getting new fields, so a field that
 * is not listed here is not copied.
 */
import { type ComposeService, listExtraHosts } from './model.ts';

/** Whether to copy a value: all of it, only the items that match, or field by field. */
type Rule = 'copy' | 'ignore' | RegExp | { [field: string]: Rule };

const forEach = (rule: Rule, fields: string): Record<string, Rule> =>
  Object.fromEntries(fields.split(' ').map((field) => [field, rule]));

const hook = forEach('copy', 'command user working_dir environment');
const withinProject = /^(none$|private$|shareable$|service:)/;

const serviceRule: Rule = {
  ...forEach('copy', 'image platform runtime command entrypoint environment env_file working_dir init'),
  ...forEach('copy', 'user group_add read_only cap_drop sysctls stdin_open tmpfs configs secrets'),
  ...forEach('copy', 'healthcheck restart scale stop_signal stop_grace_period hostname domainname dns_opt'),
  ...forEach('copy', 'cpus cpuset cpu_count cpu_percent cpu_period cpu_quota cpu_shares gpus blkio_config'),
  ...forEach('copy', 'mem_limit mem_reservation mem_swappiness memswap_limit shm_size pids_limit ulimits'),
  ...forEach('copy', 'oom_kill_disable oom_score_adj storage_opt expose dns_search'),
  // The copy has its own version of these.
  ...forEach('ignore', 'networks volumes depends_on links dns logging tty'),
  // With the team's labels, a reverse proxy would send real requests to the copy.
  ...forEach('ignore', 'labels label_file annotations container_name ports profiles develop attach'),
  // Neither a pull nor a build may move a tag that the team uses.
  ...forEach('ignore', 'pull_policy pull_refresh_after'),
  build: {
    ...forEach('copy', 'context additional_contexts dockerfile dockerfile_inline args target platforms'),
    // A build downloads its dependencies as usual. It gets no test records.
    ...forEach('copy', 'network extra_hosts secrets ssh cache_from no_cache shm_size ulimits'),
    ...forEach('ignore', 'tags pull cache_to labels'),
  },
  deploy: {
    ...forEach('copy', 'replicas resources restart_policy'),
    ...forEach('ignore', 'mode labels placement endpoint_mode update_config rollback_config'),
  },
  ...forEach(withinProject, 'network_mode pid ipc'),
  ...forEach(hook, 'post_start pre_stop'),
  volumes_from: /^(?!container:)/,
  extra_hosts: /[=:](127\.[\d.]+|\[?::1\]?)$/,
  // Docker's defaults, and those that databases and debuggers use on their own processes.
  cap_add:
    /^(CAP_)?(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_(BIND_SERVICE|RAW)|SET([UG]ID|[FP]CAP)|IPC_LOCK|SYS_(CHROOT|NICE|PTRACE|RESOURCE))$/i,
  security_opt: /^(no-new-privileges|seccomp|label)\b/,
};

/** @returns also the fields and values that were left out, although the service may need them */
export function selectSafeFields(service: ComposeService): { safe: ComposeService; omitted: string[] } {
  const omitted: string[] = [];
  const select = (value: unknown, rule: Rule | undefined, path: readonly string[]): unknown => {
    if (rule === 'copy') return value;
    if (rule === 'ignore' || !value || path.at(-1)?.startsWith('x-')) return undefined;
    if (rule === undefined) return void omitted.push(path.join('.'));
    if (Array.isArray(value)) return value.flatMap((item) => select(item, rule, path) ?? []);
    if (rule instanceof RegExp)
      return rule.test(String(value)) ? value : void omitted.push(`${path.join('.')}: ${value}`);
    const fields = Object.entries(value).map(([key, each]) => [key, select(each, rule[key], [...path, key])]);
    return Object.fromEntries(fields.filter(([, each]) => each !== undefined));
  };
  const normalized = { ...service, extra_hosts: service.extra_hosts && listExtraHosts(service) };
  return { safe: select(normalized, serviceRule, []) as ComposeService, omitted };
}
