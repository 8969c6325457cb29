/** Runs the scripts of the GitLab job, with stand-ins for the package registry and for kafka-chaos. */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';

export interface GitlabJob {
  script: string[];
  after_script: string[];
}

export interface Night {
  /** The folder in which the registry keeps its file. */
  registry: string;
  number?: number;
  /** The exit status of kafka-chaos. */
  status?: number;
  refused?: 'download' | 'upload';
}

const standIns = `
npm() { :; }
timeout() { shift 3; "$@"; }
kafka-chaos() {
  printf '%s|' "$@"
  echo "earlier:" $(ls nights | sort -n)
  mkdir -p "$NIGHT/a/kraft-1"
  touch "$NIGHT"/{suite.json,baseline.json.gz,junit.xml,a/kraft-1/run.json}
  return "$STATUS"
}
curl() {
  case "$REFUSED $*" in
    upload*--fail*--upload-file*) return 22 ;;
    *--upload-file*) cp nights.tar.gz "$REGISTRY" ;;
    download*) printf 403 ;;
    *) if cp "$REGISTRY/nights.tar.gz" .; then printf 200; else printf 404; fi ;;
  esac
}`;

export const acceptedText = 'broker-hangs, "$(echo x)" *';

/** @returns the result of `script`, which decides the job */
export function runGitlabJob(job: GitlabJob, cwd: string, night: Night): SpawnSyncReturns<string> {
  const env = {
    PATH: process.env.PATH,
    CI_JOB_TIMEOUT: '7200',
    ACCEPT_WORSE: acceptedText,
    NIGHT: `nights/${night.number ?? 1}`,
    REGISTRY: night.registry,
    STATUS: String(night.status ?? 0),
    REFUSED: night.refused,
  };
  const run = (lines: string[]): SpawnSyncReturns<string> =>
    spawnSync('bash', ['-eo', 'pipefail', '-c', [standIns, ...lines].join('\n')], {
      cwd,
      env,
      encoding: 'utf8',
    });
  const result = run(job.script);
  run(job.after_script);
  return result;
}
