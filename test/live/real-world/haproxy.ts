/**
 * HAProxy as a plain process: one port for all brokers, which it tells apart only by the server name in TLS
 * (SNI).
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { waitUntil } from '../../../src/base/promises.ts';
import { ask } from '../../../src/drivers/attached/ask.ts';
import { ensurePrograms } from '../../../src/drivers/docker/engine/install.ts';
import { host } from './kafka-process.ts';

interface Router {
  port: number;
  /** The ports behind each server name. Several ports take turns. */
  routes: Record<string, number[]>;
  /**
   * A PEM file with a certificate and its key, to terminate TLS. Without it, TLS passes through to the
   * brokers.
   */
  certificateFile?: string | undefined;
}

/**
 * It has no health checks, so it accepts connections for a broker that is down, and tries for 3 s to reach
 * the broker.
 */
export async function startHaproxy(folder: string, router: Router): Promise<AsyncDisposable> {
  await ensurePrograms([{ program: 'haproxy', package: 'haproxy' }], 'to test routers', console.log);
  const { port, routes, certificateFile } = router;
  const frontend =
    certificateFile === undefined
      ? [
          `bind ${host}:${port}`,
          'tcp-request inspect-delay 5s',
          'tcp-request content accept if { req.ssl_hello_type 1 }',
          'use_backend %[req.ssl_sni]',
        ]
      : [`bind ${host}:${port} ssl crt ${certificateFile}`, 'use_backend %[ssl_fc_sni]'];
  const backends = Object.entries(routes).flatMap(([name, ports]) => [
    `backend ${name}`,
    ...ports.map((each) => `server port-${each} ${host}:${each}`),
  ]);
  const defaults = ['mode tcp', 'timeout connect 5s', 'timeout client 10m', 'timeout server 10m'];
  const lines = [
    'global',
    'maxconn 2000',
    'defaults',
    ...defaults,
    'frontend kafka',
    ...frontend,
    ...backends,
  ];
  const file = join(folder, `haproxy-${port}.cfg`);
  writeFileSync(file, `${lines.join('\n')}\n`);
  const child = spawn('haproxy', ['-db', '-f', file], { stdio: 'inherit' });
  const exited = once(child, 'exit');
  const isListening = async () =>
    (await ask(`${host}:${port}`, Buffer.of(), { timeoutMs: 100, idleMs: 0 })).connectMs !== null;
  await waitUntil(isListening, { atMostMs: 30_000 });
  return {
    async [Symbol.asyncDispose]() {
      child.kill();
      await exited;
    },
  };
}
